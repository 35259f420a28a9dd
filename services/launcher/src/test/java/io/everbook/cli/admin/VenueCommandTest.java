package io.everbook.cli.admin;

import static io.everbook.cli.Commands.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.Explain;
import io.everbook.api.NewOrder;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import io.everbook.venue.Venue;
import io.everbook.venue.VenueFile;
import io.everbook.venue.VenueLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Applies a venue file to three sites while a session trades. The full suite uses a large venue. */
@Tag(Suite.SYSTEM)
class VenueCommandTest {
    private static final int INSTRUMENTS = Suite.size(50, 2_000);
    private static final int ACCOUNTS = Suite.size(300, 10_000);
    private static final int ACCOUNTS_PER_FIRM = 10;
    private static final String START = """
        assets: {USD: {decimals: 2}, LOAD: {decimals: 0}}
        instruments: {LOAD/USD: {tick: 1, lot: 1}}
        firms: {1: {sessions: [2]}}
        """;

    @TempDir
    private Path directory;

    private final TestCluster sites = new TestCluster("venue").set("timers.profile", "WAN")
        .set("gray.pauseMs", "0").set("gray.commitMs", "0").set("engine.maxInstruments", "16");
    private final AtomicBoolean trades = new AtomicBoolean(true);
    private final AtomicLong orders = new AtomicLong();
    private String options;

    @AfterEach
    void close() {
        sites.close();
    }

    @Test
    void shouldApplyUnderLoadContinueAndRoundTrip() throws IOException {
        sites.startAll();
        final Path config = sites.writeConfig(0);
        options = "--config " + config + " --as-session 1 --credentials-file "
            + write("operator.key", "1:" + TestCluster.OPERATOR_SECRET);
        assertThat(venue("apply " + write("start.yaml", START))).contains("+ instrument LOAD/USD").endsWith("exit 0");
        final Path file = write("venue.yaml", largeVenue());
        final Path exported = directory.resolve("exported.yaml");

        final CompletableFuture<Void> load = CompletableFuture.runAsync(() -> trade(config), Suite.NEW_THREAD);
        try {
            sites.await(() -> "the first orders", () -> orders.get() > 0 || load.isDone());
            final int left = timed("interrupted apply", () -> applyHalfway(file));
            assertThat(venue("apply " + file)).contains("commands: " + left + "\n").endsWith("exit 0");
            assertThat(venue("apply " + file)).endsWith("nothing to change\nexit 0");
            assertThat(venue("export --to " + exported)).endsWith("exit 0");
            assertThat(venue("apply --json " + exported)).contains("\"kept\":[]", "\"executed\":0").endsWith("exit 0");
        } finally {
            trades.set(false);
            load.join();
        }

        assertCopiesToANewExchange(exported);
        final String audit = "audit " + sites.directory(sites.awaitLeader()).resolve("journal");
        sites.await(() -> "the audit trail", () -> run(audit).contains("DONE; reason: venue apply venue.yaml"));
        sites.succeeded();
    }

    private void assertCopiesToANewExchange(final Path exported) {
        try (EmbeddedExchange copy =
            EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory.resolve("copy")).conclude())) {
            assertThat(Venue.of(copy).plan(VenueFile.read(exported)).changes())
                .filteredOn(change -> change.subject().matches("account .*|instrument A.*"))
                .hasSize(ACCOUNTS + INSTRUMENTS);
            Venue.of(copy).apply(VenueFile.read(exported));
            assertThat(exported).hasContent(Venue.of(copy).export());
        }
    }

    /** Stops when half of the instruments are defined and none is named. Returns the number of commands left. */
    private int applyHalfway(final Path file) {
        final AtomicLong left = new AtomicLong();
        try (RemoteVenue remote =
            CommandLine.populateCommand(new RemoteVenue(), (options + " --reason x").split(" "))) {
            final Venue venue = Venue.over(new VenueLink() {
                @Override
                public List<byte[]> pages() {
                    return remote.pages();
                }

                @Override
                public int session() {
                    return remote.session();
                }

                @Override
                public List<Reason> send(final List<Command<?>> commands) {
                    if (commands.get(0) instanceof DefineInstrument) {
                        left.addAndGet(-remote.send(commands.subList(0, INSTRUMENTS / 2)).size());
                        throw new IllegalStateException("interrupted");
                    }
                    left.addAndGet(-commands.size());
                    return remote.send(commands);
                }
            });
            assertThatThrownBy(
                () -> venue.apply(VenueFile.read(file), plan -> left.set(plan.commands()), Duration.ZERO))
                .hasMessage("interrupted");
        }
        return left.intValue();
    }

    private void trade(final Path config) {
        try (OperatorSession trader = OperatorSession.open(SiteOptions.client(SiteConfig.load(config), null).session(2)
            .participant(1).secret(TestCluster.OPERATOR_SECRET), new Explain())) {
            while (trades.get()) {
                final List<Command<?>> batch = LongStream.range(orders.get(), orders.get() + 32).<Command<?>>mapToObj(
                    id -> new NewOrder().instrument(1).clientOrderId(1, id).side(id % 2 == 0 ? Side.BUY : Side.SELL)
                        .limit(100).quantity(1)).toList();
                assertThat(trader.sendAll(batch)).containsOnly(Reason.NONE);
                orders.addAndGet(batch.size());
            }
        }
    }

    private static String largeVenue() {
        final StringBuilder text = new StringBuilder("fees: {default: {maker: 1bps, taker: 2bps}}\nassets:\n");
        IntStream.range(0, INSTRUMENTS).forEach(i -> text.append("  A" + i + ": {decimals: 8}\n"));
        text.append("instruments:\n");
        IntStream.range(0, INSTRUMENTS)
            .forEach(i -> text.append("  A" + i + "/USD: {tick: 0.01, lot: 0.001, entry-band: 5%}\n"));
        text.append("firms:\n");
        for (int id = ACCOUNTS_PER_FIRM; id <= ACCOUNTS; id += ACCOUNTS_PER_FIRM) {
            text.append("  " + id + ": {sessions: " + id + ", accounts: "
                + IntStream.range(id, id + ACCOUNTS_PER_FIRM).boxed().toList() + "}\n");
        }
        return text.toString();
    }

    private String venue(final String words) {
        return timed(words, () -> run("venue " + words + " " + options));
    }

    private <T> T timed(final String what, final Supplier<T> action) {
        final long startNs = System.nanoTime();
        final long before = orders.get();
        final T result = action.get();
        System.out.printf("%s: %d ms, with %d orders%n", what,
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs),
            orders.get() - before);
        return result;
    }

    private Path write(final String name, final String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }
}
