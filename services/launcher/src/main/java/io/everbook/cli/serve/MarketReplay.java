package io.everbook.cli.serve;

import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.EverbookException;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.cli.csv.OrderRow;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.TimeInForce;

import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Submits recorded orders in a loop at a steady rate, on its own thread. Recorded prices are used as cents, and each
 * recorded share as one lot.
 */
final class MarketReplay {
    private static final int INSTRUMENT = 1;

    private MarketReplay() {
    }

    static void start(final Submitter maker, final List<OrderRow> rows, final int rate) {
        final Thread thread = new Thread(() -> {
            try {
                while (maker.submit(new MassCancel()).join().isAccepted()) {
                    play(maker, rows, TimeUnit.SECONDS.toNanos(1) / rate);
                }
            } catch (final CompletionException | EverbookException ex) {
                System.err.println("the replay of recorded orders has stopped: " + ex.getMessage());
            }
        }, "living-market");
        thread.setDaemon(true);
        thread.start();
    }

    private static void play(final Submitter maker, final List<OrderRow> rows, final long intervalNs) {
        final long round = System.nanoTime();
        long dueNs = round;
        for (final OrderRow row : rows) {
            final Command<?> command = switch (row.action()) {
                case NEW, SEED -> order(row).clientOrderId(round, row.orderId());
                case IOC -> order(row).clientOrderId(~round, row.message()).timeInForce(TimeInForce.IOC);
                case CANCEL, PURGE -> new CancelOrder().clientOrderId(round, row.orderId());
                default -> null;
            };
            if (command != null) {
                dueNs += intervalNs;
                LockSupport.parkNanos(dueNs - System.nanoTime());
                maker.submit(command.instrument(INSTRUMENT)).join();
            }
        }
    }

    private static NewOrder order(final OrderRow row) {
        return new NewOrder().side(row.side()).limit(row.price()).quantity(row.quantity() * SandboxMarket.LOT);
    }
}
