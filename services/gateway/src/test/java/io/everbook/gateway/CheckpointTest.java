package io.everbook.gateway;

import io.everbook.api.EventListener;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JournalCuts;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class CheckpointTest extends GatewayFixture {
    private static final String NAME = "x-BOT-0123456789abcdef0123456789";

    private String status;
    private String accepted;

    @BeforeEach
    void trade() {
        final FixClient ann = trader(ANN);
        accepted = expect(ann.send("D", FixClient.order(NAME, 2, "100").replace("0.001", "0.003") + "|18=6"), "150=0");
        order(BOB, "side=BUY&type=MARKET&quantity=0.001");
        expect(ann, "34=3|150=F");
        status = status();
        assertThat(status).contains(NAME, "LIMIT_MAKER", "PARTIALLY_FILLED");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepOrdersCandlesAndMessagesThatAreOlderThanTheJournal() throws IOException {
        restartWithoutOldRecords(0);

        assertThat(status()).isEqualTo(status);
        assertThat(get("klines?symbol=BTCUSDT&interval=1d")).contains("'100.00'");
        assertThat(get("depth?symbol=BTCUSDT")).contains("'asks':[['100.00','0.00200000']]");
        expect(resend(), "34=2|43=Y|11=" + NAME);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldSalvageLiveOrdersFromACheckpointThatTheJournalNoLongerReaches() throws IOException {
        restartWithoutOldRecords(2);

        assertThat(status()).isEqualTo(status);
        assertThat(get("ticker/price?symbol=BTCUSDT")).contains("'100.00'");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldResumeACheckpointFromBeforePerpetuals() throws IOException {
        restartWithoutOldRecords(0);
        served.close();
        try (Stream<Path> files = Files.list(directory.resolve("gateway/checkpoints"))) {
            for (final Path file : files.toList()) {
                try (FileSystem zip = FileSystems.newFileSystem(file)) {
                    Files.delete(zip.getPath("futures.payments.json"));
                }
            }
        }
        restart(gatewayConfig());

        assertThat(call(BOB, "GET", "allOrders", "symbol=BTCUSDT")).contains("FILLED");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldSkipADamagedCheckpoint() throws IOException {
        for (final int divisor : new int[] {2, 100, Integer.MAX_VALUE}) {
            served.close();
            try (Stream<Path> files = Files.list(directory.resolve("gateway/checkpoints"))) {
                final Path newest = files.max(Comparator.naturalOrder()).orElseThrow();
                final byte[] bytes = Files.readAllBytes(newest);
                Files.write(newest, Arrays.copyOf(bytes, bytes.length / divisor));
            }
            restart(gatewayConfig());

            assertThat(status()).isEqualTo(status);
        }
        expect(resend(), "34=2|43=Y|11=" + NAME);
    }

    @Test
    void shouldKeepTheNumbersAndReportMissingMessagesWhenOnlyCheckpointsWereCopied() throws IOException {
        served.close();
        Files.delete(directory.resolve("gateway/spool"));
        restart(gatewayConfig());
        final FixClient ann = resend();

        expect(ann, "35=4|34=2");
        assertThat(expect(ann, "35=j")).contains("messages 2 to 3 are no longer kept");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldUseANewSymbolNameForSavedOrders() {
        restart(gatewayConfig().symbol(1, "XBT/USDT"));

        assertThat(call(ANN, "GET", "openOrders", "symbol=XBTUSDT")).contains("'XBTUSDT'", NAME);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRepeatFillsThatWereMissedAcrossAReset() {
        restart(gatewayConfig());
        order(BOB, "side=BUY&type=MARKET&quantity=0.001");
        for (int day = 0; day < 2; day++) {
            final FixClient ann =
                line(ANN, "EVERBOOK").logOn(signers.get(ANN), "|141=Y|9017=" + FixClient.field(accepted, 17));

            expect(ann, "35=A|34=1");
            expect(ann, "34=2|97=Y|150=F|14=0.00100000");
            expect(ann, "34=3|97=Y|150=F|14=0.00200000");
            expect(ann.send("1", "112=end"), "35=0|34=4");
        }
        restart(gatewayConfig().directory(directory.resolve("other")));
        expect(resend(), "34=2|43=Y|97=Y|150=F|14=0.00100000");
    }

    private String status() {
        return call(ANN, "GET", "order", "symbol=BTCUSDT&origClientOrderId=" + NAME);
    }

    private FixClient resend() {
        final FixClient ann = line(ANN, "EVERBOOK").next(3).logOn(signers.get(ANN), "");
        expect(ann, "35=A");
        return ann.send("2", "7=2|16=3");
    }

    /** Leaves a snapshot and the last record, after logons that the gateway has not read. */
    private void restartWithoutOldRecords(final int unreadLogons) throws IOException {
        served.gateway().close();
        IntStream.range(0, unreadLogons).forEach(i -> served.exchange().logon(BOB, new EventListener() { }));
        final long first = served.exchange().sequence();
        served.exchange().snapshot().join();
        served.close();
        JournalCuts.removeBefore(directory, first);
        restart(gatewayConfig());
    }
}
