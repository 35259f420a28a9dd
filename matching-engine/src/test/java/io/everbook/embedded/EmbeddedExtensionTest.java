package io.everbook.embedded;

import io.everbook.api.CommandOutcome;
import io.everbook.api.DefineParticipant;
import io.everbook.engine.ExtensionsView;
import io.everbook.engine.Genesis;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static io.everbook.embedded.ExtendedExchange.BUYER;
import static io.everbook.embedded.ExtendedExchange.INSTRUMENT;
import static io.everbook.embedded.ExtendedExchange.SELLER;
import static org.assertj.core.api.Assertions.assertThat;

class EmbeddedExtensionTest {
    private ExtendedExchange market;
    private int timer;

    @BeforeEach
    void open(@TempDir final Path directory) {
        market = new ExtendedExchange(directory);
    }

    @AfterEach
    void close() {
        market.close();
    }

    @Test
    void shouldRunATimerWithoutCommands() throws Exception {
        final CompletableFuture<Void> fired = new CompletableFuture<>();
        market.runNext(host -> fired.complete(null));

        market.exchange().call(EmbeddedExchange::sequence);

        fired.get(60, TimeUnit.SECONDS);
    }

    @Test
    void shouldDecideSnapshotAndCloseWhileATimerIsAlwaysDue() throws Exception {
        timer = market.timerKey(host -> {
            host.bookTrade(BUYER, SELLER, INSTRUMENT, 100, 1, 1);
            host.schedule(timer, 0);
            host.yieldRecord();
        });
        market.run(host -> host.schedule(timer, 0));
        final long before = market.exchange().sequence();

        market.operate(new DefineParticipant().participant(40));
        assertThat(market.exchange().sequence()).isEqualTo(before + 1);
        assertThat(market.exchange().snapshot().get(60, TimeUnit.SECONDS)).exists();
        final CommandOutcome outcome = market.exchange().submitter(Genesis.OPERATOR_SESSION)
            .submit(new DefineParticipant().participant(41)).get(60, TimeUnit.SECONDS);
        assertThat(outcome.isAccepted()).isTrue();
        assertThat(outcome.orderId()).as("the extension's orders in the same record").isZero();
    }

    @Test
    void shouldAnswerWhileATimerKeepsAnInstrumentBusy() {
        for (int i = 0; i < 2_000; i++) {
            assertThat(market.send(BUYER, market.limit(Side.BUY, 100, 100).iceberg(1))).isEqualTo(Reason.NONE);
        }
        timer = market.timerKey(host -> {
            if (host.listing(INSTRUMENT).displayed(Side.BUY).next()) {
                host.forceOrder(SELLER, INSTRUMENT, Side.SELL, 100, 200_000, TimeInForce.IOC, 1);
                host.schedule(timer, 0);
                host.yieldRecord();
            }
        });
        market.run(host -> host.schedule(timer, 0));
        market.exchange().poll();
        final long before = market.exchange().sequence();

        market.operate(new DefineParticipant().participant(40));

        assertThat(market.exchange().sequence() - before).isEqualTo(17);
    }

    @Test
    void shouldLogTheExceptionOfATimer() {
        market.runNext(host -> {
            throw new IllegalStateException("no such tier");
        });

        market.exchange().poll();

        assertThat(market.messages()).anyMatch(line -> line.contains("no such tier"));
        assertThat(market.exchange().extensions().list()).extracting(ExtensionsView.Status::failed)
            .containsExactly(true);
    }
}
