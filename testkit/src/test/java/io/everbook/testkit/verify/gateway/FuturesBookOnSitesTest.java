package io.everbook.testkit.verify.gateway;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangePolicy;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.SetName;
import io.everbook.client.ExchangeClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Side;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** A client keeps the book of a perpetual from its depth stream, while orders flow and processes are killed. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class FuturesBookOnSitesTest {
    private static final int PERPETUAL = 3;
    private static final int USDT = 3;
    private static final int TRADER = SandboxMarket.FIRST_TRADER;
    private static final int FEED = 9;
    private static final long MARK = 10_000;
    private static final long LOT = 100_000;
    private static final long TIMEOUT_MS = 60_000;

    private final List<String> gaps = new CopyOnWriteArrayList<>();
    private final StreamedBook book = new StreamedBook(true, gaps::add);
    private final Map<UUID, String> levelsOfOrders = new HashMap<>();
    private final long seed = Suite.seed();
    private final Random random = new Random(seed);
    private volatile int gateway;
    private volatile boolean isDone;

    @Test
    void shouldEqualTheEnginesBookThroughAFailoverAndTheLossOfAGateway(
        @TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path directory) {
        System.out.println("seed " + seed);
        final Workspace workspace = new Workspace("futures-book", directory);
        try (Providers providers = new Providers(workspace, RunComponents.siteJava())) {
            providers.start(1, 2);
            try (ExchangeClient trader = listPerpetual(providers)) {
                new Thread(() -> follow(providers), "futures-book").start();
                tradeThrough(providers, trader, providers.rig().leader()::kill);
                tradeThrough(providers, trader, () -> providers.killGateway(gateway++));
            }
        } finally {
            isDone = true;
            workspace.removeMemory();
        }
    }

    private void follow(final Providers providers) {
        while (!isDone) {
            try {
                book.follow(providers.jsonPort(gateway));
            } catch (final UncheckedIOException ex) {
                Waiting.pause();
            }
        }
    }

    private void tradeThrough(final Providers providers, final ExchangeClient trader, final Runnable fault) {
        tradeForTenUpdates(trader);
        fault.run();
        tradeForTenUpdates(trader);
        Waiting.until(() -> trader.poll() == 0 && trader.unanswered() == 0, TIMEOUT_MS, () -> "the last response");

        // The wait is shorter than the stream's read timeout, after which a new snapshot would hide a difference.
        Waiting.holds(() -> trader.poll() == 0 && book.levels().equals(levelsIn(providers.journal())), 10_000);
        assertThat(book.levels()).isNotEmpty().isEqualTo(levelsIn(providers.journal()));
        assertThat(gaps).isEmpty();
    }

    private void tradeForTenUpdates(final ExchangeClient trader) {
        final long updates = book.updates() + 10;
        Waiting.until(() -> {
            final boolean buys = random.nextBoolean();
            final long price = MARK + 10L * random.nextInt(-40, 40);
            final UUID id = new UUID(0, levelsOfOrders.size() + 1);
            levelsOfOrders.put(id, (buys ? "b" : "a") + BigDecimal.valueOf(price, 2));
            trader.poll();
            trader.submit(new NewOrder().instrument(PERPETUAL).clientOrderId(0, id.getLeastSignificantBits())
                .side(buys ? Side.BUY : Side.SELL).limit(price).quantity(LOT * random.nextInt(1, 9)));
            return book.updates() >= updates;
        }, TIMEOUT_MS, () -> "ten depth updates");
    }

    /** Adds up what the engine's events leave open of each order. */
    private Map<String, String> levelsIn(final JournalOrders journal) {
        final Map<String, String> levels = new HashMap<>();
        for (final JournalOrders.History order : journal.visibleTo(TRADER)) {
            final long open = order.events().get(order.events().size() - 1).state().leavesQty();
            if (open > 0) {
                levels.merge(levelsOfOrders.get(order.name()), BigDecimal.valueOf(open, 8).toPlainString(),
                    (one, other) -> new BigDecimal(one).add(new BigDecimal(other)).toPlainString());
            }
        }
        return levels;
    }

    /** Returns the trader's client. */
    private static ExchangeClient listPerpetual(final Providers providers) {
        final NewKey key = NewKey.pair();
        providers.administer(List.of(new ChangePolicy().extension(Perpetuals.NAME),
            new DefineInstrument().instrument(PERPETUAL).tickSize(10).lotSize(LOT).priceRange(10, 1_000_000),
            new ChangeInstrumentTerms().instrument(PERPETUAL).decimals(2, 8, 8, 6),
            new ChangeInstrumentRules().instrument(PERPETUAL).assets(1, USDT),
            new SetName().kind(NameKind.ASSET).id(USDT).name("USDT"),
            PerpetualCommands.definePerpetual(PERPETUAL, PerpetualSettings.builder().tier(0, 25_000, 20)
                .maxPosition(1_000_000 * LOT).quorum(1).maxAgeMs(86_400_000).markMode(MarkMode.INDEX).build()),
            new SetName().kind(NameKind.INSTRUMENT).id(PERPETUAL).name("BTCUSDT-PERP"),
            new DefineSession().newSession(FEED).participant(SandboxMarket.OPERATOR).trader(false).prices(true),
            SandboxMarket.key(TRADER, "library", key)));
        providers.administer(FEED, List.of(PerpetualCommands.setPrices(0,
            new PriceEntry(PERPETUAL, MARK, 0, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())))));
        return providers.client(TRADER, TRADER, key.own(), new EventListener() { });
    }
}
