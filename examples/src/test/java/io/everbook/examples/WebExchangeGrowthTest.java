package io.everbook.examples;

import io.everbook.api.ClientOrderId;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.Journals;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.site.SiteConfig;
import io.everbook.standby.Promotion;
import io.everbook.standby.Replacement;
import io.everbook.standby.SiteChange;
import io.everbook.standby.Standby;
import io.everbook.testing.RecordedData;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.everbook.examples.WebInstance.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Takes one directory from an exchange without replication, through a member with a standby, to three members. Only the
 * properties files change. Customers trade throughout, and retry each order until an instance has responded. The active
 * instance is killed at each stage. The instances a and b share a database, and c has one of its own.
 */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
@Timeout(400)
class WebExchangeGrowthTest {
    private static final int CUSTOMERS = 4;
    private static final int ORDERS_PER_STEP = 100;
    private static final int INSTRUMENT = 100;
    private static final String FILLS =
        "SELECT sequence, instrument, trade, side, client_order_id, price, quantity FROM fills";

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<CompletableFuture<Void>> customers = new ArrayList<>();
    private List<String> engineKeys = List.of("engine.risk=SPOT");
    private Path shared;
    private Path own;
    private WebInstance a;
    private WebInstance b;
    private WebInstance c;
    private volatile boolean isTrading = true;

    @TempDir
    private Path directory;

    @BeforeEach
    void nameInstances() {
        shared = directory.resolve("shared.db");
        own = directory.resolve("own.db");
        a = new WebInstance(directory, "a", 0, shared);
        b = new WebInstance(directory, "b", 1, shared);
        c = new WebInstance(directory, "c", 2, own);
    }

    @AfterEach
    void stop() {
        isTrading = false;
        instances().forEach(WebInstance::kill);
    }

    @Test
    void shouldGrowANewExchange() throws IOException {
        growAndPrintLogsOnFailure();
    }

    @ParameterizedTest
    @ValueSource(strings = {"47fd193", "e0f4ec1", "3d74e7a", "0c799e4"})
    void shouldGrowTheExchangeOfARelease(final String release) throws Exception {
        final Path archive = RecordedData.file("../released/" + release + "/exchange.tar.gz");
        assertThat(new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", directory.toString()).inheritIO()
            .start().waitFor()).isZero();
        Files.move(directory.resolve("exchange"), a.directory);
        engineKeys = Stream.concat(Stream.of("exchange.logicVersion=" + MatchingEngine.LOGIC_VERSION),
            Files.readAllLines(a.directory.resolve("engine.config")).stream()
                .filter(line -> !line.startsWith("logicVersion")).map(line -> "engine." + line)).toList();

        growAndPrintLogsOnFailure();
    }

    private void growAndPrintLogsOnFailure() throws IOException {
        try {
            runAlone();
            final Set<String> mayBeLost = runWithAStandby();
            final WebInstance survivor = runOnThreeMembers();
            check(survivor, mayBeLost);
            assertThat(instances().flatMap(instance -> instance.log().lines())
                .filter(line -> line.matches(".*(ERROR|SEVERE|FATAL).*"))).isEmpty();
        } catch (final AssertionError | RuntimeException ex) {
            instances().forEach(instance -> System.out.println(instance.site + " logged:\n" + instance.log()));
            throw ex;
        }
    }

    private void runAlone() throws IOException {
        a.start(engineKeys);
        await("a is active", a::isActive);
        // An exchange without a risk policy keeps no balances.
        for (final String deposit : List.of("70 101", "70 102", "71 101", "71 102")) {
            assertThat(a.post("deposit", deposit + " 1000000000000000")).startsWith("200 ");
        }
        IntStream.range(0, CUSTOMERS).forEach(id ->
            customers.add(CompletableFuture.runAsync(() -> trade(id), Suite.NEW_THREAD)));
        awaitOrders();
        a.kill();
        a.start(engineKeys);
        awaitOrders();
        a.kill();
    }

    /** Returns the orders that were acknowledged while the standby may have been behind. */
    private Set<String> runWithAStandby() throws IOException {
        a.start(keys(a, "MEMBER", b.site));
        b.start(keys(b, "STANDBY", b.site));
        awaitOrders();
        final Set<String> copied = Set.copyOf(acknowledged);
        assertThat(a.post("place", "70 marker BTC/USDT BUY 0.001 1")).startsWith("200 ACCEPTED");
        await("the standby has the order", () -> b.post("orders", "70 BTC/USDT").contains("marker BUY"));
        assertThat(b.post("place", "70 passive BTC/USDT BUY 0.001 1")).startsWith("503 ").contains("standby");

        b.kill();
        final int stored = WebInstance.rows(shared, FILLS).size();
        awaitOrders();
        awaitOrders();
        await("the database has more fills", () -> WebInstance.rows(shared, FILLS).size() > stored + ORDERS_PER_STEP);
        a.kill();
        final List<String> beforePromotion = WebInstance.rows(shared, FILLS);
        b.start(keys(b, "STANDBY", b.site));
        await("b has started", () -> b.post("active", "").equals("200 false"));
        final Set<String> mayBeLost = new HashSet<>(acknowledged);
        mayBeLost.removeAll(copied);
        new Standby(SiteConfig.load(b.properties)).promote(new Promotion("a is lost").keepTrading(true));
        awaitOrders();

        await("the lost fills are rolled back", () -> b.log().contains("rolled back"));
        assertThat(WebInstance.rows(shared, FILLS)).doesNotContain(beforePromotion.get(beforePromotion.size() - 1));
        return mayBeLost;
    }

    private WebInstance runOnThreeMembers() throws IOException {
        IoUtil.delete(a.directory.toFile(), false);
        a.start(keys(a, "MEMBER", b.site));
        c.start(keys(c, "STANDBY", b.site + ";" + c.site));
        await("a has caught up as a standby", () -> a.post("orders", "70 BTC/USDT").contains("marker BUY"));
        new Replacement(SiteConfig.load(b.properties)).run(new SiteChange("a third vote").with("a").with(c.site));
        awaitOrders();

        final List<WebInstance> active = new ArrayList<>();
        await("an instance is active", () -> active.addAll(instances().filter(WebInstance::isActive).toList()));
        active.get(0).kill();
        awaitOrders();
        return instances().filter(instance -> instance != active.get(0)).findFirst().orElseThrow();
    }

    private List<String> keys(final WebInstance instance, final String role, final String standbys) {
        return Stream.of(engineKeys, instance.siteKeys(),
            List.of("site.role=" + role, "cluster.members=" + a.site, "cluster.standbys=" + standbys))
            .flatMap(List::stream).toList();
    }

    /** Compares the databases with the events in the journal. */
    private void check(final WebInstance survivor, final Set<String> mayBeLost) throws IOException {
        isTrading = false;
        customers.forEach(CompletableFuture::join);
        assertThat(submit("70 last BTC/USDT BUY 0.001 1")).startsWith("200 ");
        await("the survivor has every order", () -> survivor.post("orders", "70 BTC/USDT").contains("last BUY"));
        final JournalEvents journal = new JournalEvents(survivor.directory.resolve("journal"));

        assertThat(journal.accepted).doesNotHaveDuplicates();
        acknowledged.removeAll(new HashSet<>(journal.accepted));
        assertThat(acknowledged).as("the orders that the promotion lost").isNotEmpty().isSubsetOf(mayBeLost);
        if (!c.post("active", "").startsWith("200 ")) {
            c.start(keys(c, "STANDBY", b.site + ";" + c.site));
        }
        for (final Path database : List.of(shared, own)) {
            await(database + " has all fills", () -> WebInstance.rows(database, FILLS).size() >= journal.fills.size());
            assertThat(WebInstance.rows(database, FILLS).stream().sorted().toList())
                .isEqualTo(journal.fills.stream().sorted().toList());
            assertThat(WebInstance.rows(database, "SELECT DISTINCT side, account, fee > 0, fee_asset FROM fills WHERE"
                + " instrument = " + INSTRUMENT)).containsExactlyInAnyOrder("BUY 70 1 102", "SELL 71 1 102");
        }
    }

    /** Every second customer buys, and the others sell, at one price. */
    private void trade(final int customer) {
        for (int n = 0; isTrading; n++) {
            final String id = customer + "-" + n;
            final String response = submit((customer % 2 == 0 ? "70 " + id + " BTC/USDT BUY" : "71 " + id
                + " BTC/USDT SELL") + " 0.00" + (1 + n % 3) + " 100.05");
            if (response.startsWith("200 ")) {
                assertThat(response).matches("200 (ACCEPTED .*|DUPLICATE_CLIENT_ORDER_ID)");
                acknowledged.add(id);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    /** Sends an order to each instance in turn, until one has decided it or the trading has ended. */
    private String submit(final String order) {
        String response = "";
        do {
            for (final WebInstance instance : instances().toList()) {
                response = instance.post("place", order);
                if (response.startsWith("200 ")) {
                    return response;
                }
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        } while (isTrading);
        return response;
    }

    private void awaitOrders() {
        final int before = acknowledged.size();
        await("more orders are acknowledged", () -> {
            customers.forEach(customer -> customer.getNow(null));
            return acknowledged.size() >= before + ORDERS_PER_STEP;
        });
    }

    private Stream<WebInstance> instances() {
        return Stream.of(a, b, c);
    }

    /** The customers' accepted orders, and all fills, in a journal. */
    private static final class JournalEvents implements EventListener {
        private final List<String> accepted = new ArrayList<>();
        private final List<String> fills = new ArrayList<>();

        JournalEvents(final Path journal) {
            final EventDispatcher dispatcher = new EventDispatcher();
            try (JournalReader reader = Journals.open(journal)) {
                for (JournalRecord record = reader.next(); record != null; record = reader.next()) {
                    dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), this);
                }
            }
        }

        @Override
        public void onOrderAccepted(final OrderAcceptedDecoder event) {
            if (event.instrument() == INSTRUMENT) {
                accepted.add(ClientOrderId.text(event.clientOrderId()));
            }
        }

        @Override
        public void onOrderExecuted(final OrderExecutedDecoder event) {
            fills.add(event.header().sequence() + " " + event.instrument() + " " + event.tradeId() + " " + event.side()
                + " " + ClientOrderId.text(event.clientOrderId()) + " " + event.price() + " " + event.quantity());
        }
    }
}
