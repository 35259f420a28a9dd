package io.everbook.examples;

import io.everbook.outcome.OutcomeConfig;
import io.everbook.outcome.OutcomeReader;
import io.everbook.outcome.OutcomeStore;
import io.everbook.protocol.OrderAnswerDecoder;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Builds an outcome store from a journal, and looks up the sell order of {@link DirectTrade} in it. */
public final class OrderLookup {
    private OrderLookup() {
    }

    /** The arguments are the directory of the exchange, and the sequence that the result must include. */
    public static void main(String[] args) {
        Path exchange = Path.of(args[0]);
        long sequence = Long.parseLong(args[1]);
        OutcomeConfig config = OutcomeConfig.builder()
            .directory(exchange.resolve("outcomes")).journal(exchange.resolve("journal")).conclude();
        try (AgentRunner store = new AgentRunner(
            new BackoffIdleStrategy(), Throwable::printStackTrace, null, new OutcomeStore(config))) {
            AgentRunner.startOnThread(store);
            try (OutcomeReader reader = OutcomeReader.open(config.directory())) {
                if (!reader.await(sequence, TimeUnit.SECONDS.toNanos(30))) {
                    throw new IllegalStateException("the store has not reached sequence " + sequence);
                }
                // The order belongs to session 2 and has the client order id (0, 1).
                OrderAnswerDecoder order = reader.order(2, 0, 1, sequence);
                System.out.println(order.status() + " " + order.executedQuantity() + " of " + order.quantity());
            }
        }
    }
}
