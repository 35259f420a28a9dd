package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.api.ExchangeListener;
import io.everbook.api.NewOrder;
import io.everbook.api.Remark;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.MatchingEngine;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Follows the journal of an exchange whose clock the test sets. */
class RecentNamesTest implements ExchangeViewListener {
    private static final int ANN = 2;
    private static final int LIMIT = 1_100;
    private static final int SESSIONS = 100;
    private static final long ERROR_NS = TimeUnit.HOURS.toNanos(8);

    private final ExchangeView venue = new ExchangeView(Map.of(), 1);
    private final OrderStatuses statuses = new OrderStatuses(venue);
    private final Memo ticket = new Memo().add(Memo.TICKET, 1);
    private long nowNs = TimeUnit.DAYS.toNanos(20_000);
    private long exchangeErrorNs;
    private long gatewayErrorNs;
    private final RecentNames names =
        new RecentNames(statuses, LIMIT, 4 * LIMIT, () -> nowNs + gatewayErrorNs, () -> nowNs);
    private final OrderChecks checks = new OrderChecks(
        new GatewayContext(venue, null, null, null, null, null), names, new OrderLists(venue),
        new OrderJsonEncoder(venue, statuses));
    private long unreadRecords;
    private EmbeddedExchange exchange;
    private JournalReader journal;
    private TradingSession ann;

    @BeforeEach
    void enterAsManyOrdersAsFit(@TempDir final Path directory) {
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).engine(SandboxMarket.engine())
            .clock(() -> nowNs + exchangeErrorNs).conclude());
        final TradingSession operator = exchange.logon(SandboxMarket.OPERATOR, new ExchangeListener() { });
        Stream.concat(SandboxMarket.market().stream(), SandboxMarket.trader(ANN).stream()).forEach(operator::submit);
        ann = exchange.logon(ANN, new ExchangeListener() { });
        for (int i = 0; i < LIMIT; i++) {
            enter("n" + i);
        }
        journal = JournalReader.open(directory.resolve("journal"));
        journal.seek(1);
        venue.begin(MatchingEngine.forLog(SandboxMarket.engine()));
        venue.add(this);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(journal, exchange);
    }

    @Test
    void shouldRefuseNewOrdersRatherThanForgetAndNeverDenyAForgottenOne() {
        advance(RecentNames.WINDOW_NS);
        assertThat(status("n0")).contains("-2026", "EXPIRED");
        assertThat(status("never")).contains("-2013");
        assertThatThrownBy(() -> names.requireRoom(ANN)).hasMessageContaining("Too many new orders");

        advance(TimeUnit.SECONDS.toNanos(2));
        names.requireRoom(ANN);
        assertThat(names.of(ANN).size()).isZero();
        assertThat(status("n0")).contains("-2026", "completeSince");
    }

    @Test
    void shouldKnowForHowLongItHasMissedRecords() {
        unreadRecords = 50;
        advance(RecentNames.WINDOW_NS);
        assertThat(names.hasGap()).isTrue();
        assertThat(status("n0")).contains("-2026", "completeSince");

        advance(TimeUnit.SECONDS.toNanos(2));
        assertThat(names.hasGap()).isFalse();
    }

    @Test
    void shouldKeepIdsForFiveRealMinutesWhenEngineTimeJumpsAheadAndStandsStill() {
        jump();
        enter("later");
        advance(RecentNames.WINDOW_NS);
        assertThat(names.of(ANN).size()).isEqualTo(LIMIT + 1);

        advance(TimeUnit.SECONDS.toNanos(2));
        assertThat(names.of(ANN).size()).isOne();
        advance(TimeUnit.MINUTES.toNanos(1));
        assertThat(names.of(ANN).size()).isZero();
    }

    @Test
    void shouldKeepIdsThatItReadWhileItsOwnClockWasWrong() {
        gatewayErrorNs = -ERROR_NS;
        advance(0);
        gatewayErrorNs = ERROR_NS;
        advance(RecentNames.WINDOW_NS);

        assertThat(names.of(ANN).size()).isEqualTo(LIMIT);
    }

    @Test
    void shouldCloseAGapAfterFiveRealMinutesWhileEngineTimeStandsStill() {
        unreadRecords = exchange.sequence();
        jump();
        advance(RecentNames.WINDOW_NS);
        assertThat(names.hasGap()).isTrue();

        advance(1);
        assertThat(names.hasGap()).isFalse();
    }

    @Test
    void shouldNotCloseAGapBecauseEngineTimeJumpsAhead() {
        unreadRecords = 50;
        jump();

        assertThat(names.hasGap()).isTrue();
    }

    @Test
    void shouldShowVoidOrdersToTheirSessionAlone() {
        advance(0);
        final LostRecords loss =
            new LostRecords(32, 1, 2, 3, 4, List.of(), List.of(venue.orderCache(ANN).order("n1000")));

        assertThat(OrderJsonEncoder.loss(new JsonObject(), loss, ANN).toString()).contains("n1000");
        assertThat(OrderJsonEncoder.loss(new JsonObject(), loss, ANN + 1).toString()).doesNotContain("n1000");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTakeMoreThanFourMillionIdsInFiveMinutesAndRecogniseEveryRetry() {
        advance(0);
        final int count = 4_200_000;
        final RecentNames many = withHeap(RecentNames.totalMax(2L << 30));
        for (int id = 0; id < count; id++) {
            nowNs += RecentNames.WINDOW_NS / count;
            many.requireRoom(sessionOf(id));
            many.onDecision(accepted(id));
        }

        assertThat(IntStream.range(0, count).filter(id -> !isKnown(many, id)).findFirst()).isEmpty();
    }

    @Test
    void shouldRefuseASessionUntilTheIdsThatDidNotFitAreTooOld() {
        advance(0);
        final RecentNames few = withHeap(8_000);
        IntStream.range(0, 10_001).forEach(id -> few.onDecision(accepted(id * SESSIONS)));
        assertThat(isKnown(few, 0)).isFalse();
        assertThat(isKnown(few, SESSIONS)).isTrue();

        final RecentNames larger = withHeap(1_000_000);
        larger.restore(few.capture().get());
        assertThatThrownBy(() -> larger.requireRoom(sessionOf(0))).hasMessageContaining("Too many new orders");
        larger.requireRoom(sessionOf(1));
        nowNs += RecentNames.WINDOW_NS + 1;
        larger.onDecision(accepted(1));
        larger.requireRoom(sessionOf(0));
    }

    private RecentNames withHeap(final long totalMax) {
        return new RecentNames(statuses, RecentNames.SESSION_MAX, totalMax, () -> nowNs, () -> nowNs);
    }

    private static int sessionOf(final int id) {
        return 10 + id % SESSIONS;
    }

    private static boolean isKnown(final RecentNames all, final int id) {
        return all.of(sessionOf(id)).find(RecentNames.orderKey("n" + id)) != null;
    }

    /** Returns what a gateway reads when it, or another, has entered an order. */
    private Decision accepted(final int id) {
        final Order model = venue.orderCache(ANN).order("n1000");
        final OrderTerms terms = model.terms();
        final Order order = new Order(id + 1, sessionOf(id), model.symbol(), new OrderTerms("n" + id, terms.clientId(),
            terms.side(), terms.type(), terms.timeInForce(), false, terms.price(), 0, 0, 1, 0, 0, terms.instructions(),
            ""), 1, 0, model.notional(), model.stage(), null, nowNs, nowNs, model.busts());
        return new Decision(id + 1, nowNs,
            List.of(new Execution(id, Execution.Kind.ACCEPTED, order, order.terms().name(), null, true)),
            new CommandResult(id, order.session(), 0, nowNs, ticket, 0, Reason.NONE, "", 1, null, null, 0, 0,
                Reason.NONE, CommandResult.Pending.NO), List.of(), Map.of(), List.of(), List.of());
    }

    private void enter(final String name) {
        ann.submit(new NewOrder().instrument(1).clientOrderId(name).limit(100).quantity(SandboxMarket.LOT)
            .timeInForce(TimeInForce.IOC).memo(new Memo().add(Memo.TICKET, 1).bytes()));
    }

    private void jump() {
        exchangeErrorNs = ERROR_NS;
        advance(0);
        exchangeErrorNs = 0;
    }

    private String status(final String name) {
        final Params params = new Params();
        params.put("name", name);
        return checks.notFound(ANN, new Target(params, "id", "name"), Set.of(1)).json().toString();
    }

    private void advance(final long byNs) {
        nowNs += byNs;
        ann.submit(new Remark());
        exchange.commit();
        for (final RecordView record = new RecordView(); journal.next(record);) {
            venue.onRecord(record);
        }
    }

    @Override
    public void onDecision(final Decision decision) {
        if (decision.sequence() > unreadRecords) {
            names.onDecision(decision);
        }
    }
}
