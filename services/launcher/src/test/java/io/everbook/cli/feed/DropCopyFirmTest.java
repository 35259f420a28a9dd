package io.everbook.cli.feed;

import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.SetName;
import io.everbook.api.TradingSession;
import io.everbook.cli.Everbook;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.MoneyFlow;
import io.everbook.engine.Genesis;
import io.everbook.journal.Platform;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Side;
import io.everbook.publish.Readers;
import io.everbook.publish.ReadersConfig;
import io.everbook.publish.SubscriberConfig;
import io.everbook.site.Participants;
import io.everbook.site.ReaderKind;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whose reports {@code drop-copy} prints where no firm is named.
 */
@Tag(Suite.MEDIUM)
class DropCopyFirmTest {
    private static final String TWO_OWN =
        "ed25519:9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60";
    private static final String TWO_KNOWN =
        "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a";
    private static final EventListener NOBODY = new EventListener() {
    };

    @TempDir
    Path directory;

    @Test
    void shouldPrintTheReportsOfTheFirmWhoseCredentialsItIsGiven() throws IOException {
        final Path aeron = Files.createTempDirectory(Platform.sharedMemory(), "everbook-drop-copy-firm-");
        try (EmbeddedExchange exchange =
            EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory.resolve("exchange")).conclude())) {
            final String driver = aeron.resolve("driver").toString();
            final Readers readers = Readers.launch(ReadersConfig.builder()
                .kinds(EnumSet.of(ReaderKind.DROP_COPY, ReaderKind.MARKET_DATA))
                .journal(directory.resolve("exchange").resolve("journal")).directory(directory.resolve("readers"))
                .aeronDirectory(driver).authenticator(Participants.of(Map.of(
                    1, Participants.digest("one"), 2, Participants.digest("two") + ", " + TWO_KNOWN))::authenticate)
                .conclude());
            try (readers) {
                trade(exchange);
                checkNames(exchange, driver);
                MoneyFlow.playOnNew(exchange);
                assertThat(reports(driver, "2:two")).contains("session 20 ").doesNotContain("session 30 ", "refused");
                assertThat(reports(driver, "2:" + TWO_OWN)).as("by its key").contains("session 20 ");
                assertThat(reports(driver, "1:" + TWO_OWN)).as("of another firm").doesNotContain("session 20 ");
                assertThat(reports(driver, "1:one")).contains("session 20 ", "session 30 ",
                    "DEPOSIT account 700 asset 3 amount 1000 available 1000 reserved 0 held 0 reference tx-1");
            }
        } finally {
            IoUtil.delete(aeron.toFile(), true);
        }
    }

    private static void checkNames(final EmbeddedExchange exchange, final String driver) {
        final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, NOBODY);
        operator.submit(new DefineAsset().asset(99).decimals(2));
        operator.submit(new SetName().kind(NameKind.ASSET).id(99).name("USD"));
        operator.submit(new DefineInstrument().instrument(99));
        operator.submit(new ChangeInstrumentTerms().instrument(99).decimals(2, 8, 8, 6));
        operator.submit(new SetName().kind(NameKind.INSTRUMENT).id(99).name("BTC/USDT"));
        try (PublicNames names = new PublicNames(SubscriberConfig.ipc(driver), 1)) {
            final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            while (!"BTC/USDT".equals(names.instrument(99).label())) {
                assertThat(System.nanoTime() - deadlineNs).as("past the deadline").isNegative();
                names.poll();
                Thread.yield();
            }
            assertThat(names.instrument(99).price(10_050)).isEqualTo("100.50");
            assertThat(names.asset(99)).isEqualTo(new PublicNames.Format("USD", 0, 2));
        }
    }

    private static void trade(final EmbeddedExchange exchange) {
        final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, NOBODY);
        operator.submit(new DefineInstrument().instrument(7));
        for (int firm = 2; firm <= 3; firm++) {
            operator.submit(new DefineParticipant().participant(firm));
            operator.submit(new DefineSession().newSession(10 * firm).participant(firm));
            exchange.logon(10 * firm, NOBODY).submit(new NewOrder().instrument(7).clientOrderId(0, 1)
                .side(firm == 2 ? Side.BUY : Side.SELL).limit(100).quantity(1));
        }
    }

    private static String reports(final String driver, final String credentials) {
        final StringWriter out = new StringWriter();
        Everbook.commandLine().setOut(new PrintWriter(out, true)).execute(
            "drop-copy", "--ipc", driver, "--credentials", credentials, "--seconds", "5");
        return out.toString();
    }
}
