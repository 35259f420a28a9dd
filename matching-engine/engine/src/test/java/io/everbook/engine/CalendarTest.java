package io.everbook.engine;

import io.everbook.api.AssignCalendar;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.Command;
import io.everbook.api.DefineCalendar;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.Reopen;
import io.everbook.api.ScheduleInstrumentState;
import io.everbook.api.SetHolidays;
import io.everbook.api.SteerReopening;
import io.everbook.api.TradingCalendar;
import io.everbook.api.TradingHours;
import io.everbook.engine.rules.Rule;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.InstrumentStateChangedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.Steering;
import io.everbook.protocol.TimeInForce;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static io.everbook.protocol.InstrumentState.CANCEL_ONLY;
import static io.everbook.protocol.InstrumentState.CLOSED;
import static io.everbook.protocol.InstrumentState.CLOSING_AUCTION;
import static io.everbook.protocol.InstrumentState.CONTINUOUS;
import static io.everbook.protocol.InstrumentState.HALTED;
import static io.everbook.protocol.InstrumentState.LIMIT_ONLY;
import static io.everbook.protocol.InstrumentState.OPENING_AUCTION;
import static io.everbook.protocol.InstrumentState.PRE_OPEN;
import static org.assertj.core.api.Assertions.assertThat;

/** How calendars drive instruments. The engine is restored from a snapshot after every record. */
class CalendarTest {
    private static final EngineConfig CONFIG =
        EngineConfig.builder().logicVersion(7).maxOrders(1 << 14).maxInstruments(2_048).conclude().amongSites();
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final LocalDate MONDAY = LocalDate.of(2027, 3, 22);
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long SITES = 500;

    private final EngineRig rig = new EngineRig(CONFIG).readyToTrade();
    private long orders;

    static DefineCalendar tradingDay() {
        return calendar(Map.of(7, PRE_OPEN, 8, OPENING_AUCTION, 9, CONTINUOUS, 17, CLOSING_AUCTION, 18, CLOSED));
    }

    private static DefineCalendar calendar(final Map<Integer, InstrumentState> byHour) {
        return new DefineCalendar().calendar(1).hours(TradingHours.of(ZONE, MONDAY.atStartOfDay(ZONE).toInstant(),
            EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY), byHour.keySet().stream().sorted()
                .map(hour -> new TradingHours.Step(LocalTime.of(hour % 24, 0), byHour.get(hour))).toList()));
    }

    @BeforeEach
    void assignAtNight() {
        at(0, 1);
        operator(tradingDay());
        assertThat(operator(new AssignCalendar().instrument(7).calendar(1))).isEqualTo("CLOSED");
    }

    @Test
    @Rule("CAL-3")
    void shouldRunTheDailySequence() {
        assertThat(told(rig.timeAdvanced(ns(0, 7) - 1))).isEmpty();
        assertThat(at(0, 7)).isEqualTo("PRE_OPEN");
        cross(100);
        order(Side.BUY, 50);
        assertThat(at(0, 8)).isEqualTo("OPENING_AUCTION");
        assertThat(at(0, 9)).isEqualTo("CONTINUOUS; fill; fill");
        assertThat(at(0, 17)).isEqualTo("CLOSING_AUCTION");
        cross(100);
        assertThat(at(0, 18)).isEqualTo("CLOSED; fill; fill; DAY_END");
        assertThat(rig.engine().nextDueNs()).isEqualTo(ns(1, 7));
    }

    @Test
    @Rule("CAL-1")
    void shouldFinishAnOvernightSessionOnAHolidayButStartNone() {
        operator(new SetHolidays().calendar(1).holidays(List.of(MONDAY.plusDays(4))));
        operator(calendar(Map.of(20, CONTINUOUS, 28, CLOSED)));
        assertThat(at(3, 20)).isEqualTo("OPENING_AUCTION; CONTINUOUS");
        assertThat(at(4, 3)).isEmpty();
        assertThat(at(4, 4)).isEqualTo("CLOSED");
        assertThat(rig.engine().nextDueNs()).as("in summer time").isEqualTo(ns(0, 20) + (7 * 24 - 1) * HOUR_NS);
        assertThat(rig.engine().venue().calendars()).singleElement().extracting(TradingCalendar::holidays)
            .isEqualTo(List.of(MONDAY.plusDays(4)));
    }

    @Test
    @Rule("CAL-1")
    void shouldMoveOnAChangeOnlyIfThePrescribedStateChanges() {
        at(0, 10);
        state(LIMIT_ONLY);
        assertThat(operator(tradingDay())).isEmpty();
        assertThat(operator(new SetHolidays().calendar(1).holidays(List.of(MONDAY)))).isEqualTo("CLOSED");
        assertThat(operator(new DefineCalendar().calendar(1))).isEqualTo("INVALID_FIELD");
        assertThat(operator(new SetHolidays().calendar(2))).isEqualTo("UNKNOWN_CALENDAR");
        operator(new AssignCalendar().instrument(7));
        assertThat(rig.engine().nextDueNs()).isEqualTo(Long.MAX_VALUE);
        operator(new AssignCalendar().instrument(7).calendar(1));
        operator(new RemoveInstrument().instrument(7));
        assertThat(rig.engine().nextDueNs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    @Rule("CAL-3")
    void shouldEndTheDayOnceAfterMissedSteps() {
        at(0, 10);
        order(Side.BUY, 50);
        assertThat(told(rig.time(ns(30, 10)).term(2))).isEqualTo("CLOSED; DAY_END; OPENING_AUCTION; CONTINUOUS");
    }

    @Test
    @Rule("CAL-4")
    void shouldKeepAHaltButExpireDayOrders() {
        at(0, 10);
        order(Side.BUY, 50);
        state(HALTED);
        assertThat(at(0, 18)).isEqualTo("DAY_END");
        assertThat(state(OPENING_AUCTION)).isEqualTo("OPENING_AUCTION OPERATOR; CLOSED");
        assertThat(state(HALTED)).isEqualTo("HALTED OPERATOR");
        assertThat(at(1, 10)).isEmpty();
        assertThat(rig.engine().venue().calendarState(7)).isEqualTo(CONTINUOUS);
        assertThat(state(OPENING_AUCTION)).isEqualTo("OPENING_AUCTION OPERATOR");
        assertThat(state(LIMIT_ONLY)).isEqualTo("LIMIT_ONLY OPERATOR");
    }

    @Test
    @Rule("CAL-4")
    void shouldStayClosedAfterAnEarlyClose() {
        at(0, 10);
        operator(new ScheduleInstrumentState().instrument(7).state(CLOSED).atNs(ns(0, 13)));
        assertThat(at(0, 13)).isEqualTo("CLOSED");
        assertThat(at(0, 17)).isEmpty();
        assertThat(at(1, 7)).isEqualTo("PRE_OPEN");
    }

    @Test
    @Rule("CAL-4")
    void shouldNotUncrossBeforeTheOutageOfAColdStart() {
        assertThat(restartFromAnAuctionAt(ns(1, 10))).isEmpty();
        assertThat(told(rig.decree(SITES, DecreeKind.OUTAGE, decree -> { })))
            .isEqualTo("HALTED OUTAGE; DAY_END; DAY_END");
        assertThat(operator(new Reopen().step(CANCEL_ONLY, HOUR_NS).step(CONTINUOUS, 0)))
            .isEqualTo("CANCEL_ONLY REOPENING");
    }

    @Test
    @Rule("CAL-3")
    void shouldExtendAnAuctionWhoseEndTheClusterMissed() {
        assertThat(restartFromAnAuctionAt(ns(0, 10))).isEmpty();
        assertThat(told(rig.timeAdvanced(ns(0, 10) + MINUTE_NS - 1))).isEmpty();
        assertThat(told(rig.timeAdvanced(ns(0, 10) + MINUTE_NS))).isEqualTo("CONTINUOUS; fill; fill");
    }

    @Test
    @Rule("CAL-3")
    void shouldNotExtendAnAuctionForAFailover() {
        assertThat(restartFromAnAuctionAt(ns(0, 9) + TimeUnit.SECONDS.toNanos(5))).isEqualTo("CONTINUOUS; fill; fill");
    }

    @Test
    @Rule("CAL-3")
    void shouldTakeAPostponedStepWhenTheCalendarChanges() {
        restartFromAnAuctionAt(ns(0, 10));
        assertThat(operator(tradingDay())).isEqualTo("CONTINUOUS; fill; fill");
    }

    @Test
    @Rule("CAL-4")
    void shouldLeaveAMissedOpeningToThePlanAfterAPromotion() {
        at(0, 8);
        cross(100);
        assertThat(told(rig.generation(0, 35, true))).isEqualTo("HALTED OUTAGE");
        assertThat(at(0, 11)).isEmpty();
        assertThat(operator(new Reopen().step(CANCEL_ONLY, HOUR_NS).step(OPENING_AUCTION, HOUR_NS).step(CONTINUOUS, 0)))
            .isEqualTo("HALTED REOPENING");
        assertThat(at(0, 12)).isEqualTo("OPENING_AUCTION REOPENING");
        assertThat(at(0, 13)).isEqualTo("CONTINUOUS REOPENING; fill; fill");
    }

    @Test
    @Rule("CAL-4")
    void shouldHoldAClosedInstrumentInAnOutageAndSkipThePlanBeforeTheOpening() {
        assertThat(operator(new SteerReopening().steering(Steering.OUTAGE))).isEqualTo("HALTED OUTAGE");
        assertThat(at(0, 7)).isEmpty();
        assertThat(operator(new Reopen().step(CONTINUOUS, 0))).isEqualTo("OPENING_AUCTION REOPENING; PRE_OPEN");
        assertThat(at(0, 9)).isEqualTo("CONTINUOUS");
    }

    @Test
    @Rule("CAL-4")
    void shouldEndAPlanAtTheClose() {
        at(0, 16);
        operator(new SteerReopening().steering(Steering.OUTAGE));
        assertThat(operator(new Reopen().step(CANCEL_ONLY, 3 * HOUR_NS).step(CONTINUOUS, 0)))
            .isEqualTo("CANCEL_ONLY REOPENING");
        assertThat(at(0, 18)).isEqualTo("CLOSED");
        assertThat(at(0, 20)).isEmpty();
    }

    @ParameterizedTest
    @Rule("CAL-4")
    @CsvSource({"CONTINUOUS, '', CONTINUOUS", "CANCEL_ONLY, '', CONTINUOUS; CANCEL_ONLY", "OPENING_AUCTION, '', ''",
        "CLOSING_AUCTION, CLOSING_AUCTION, ''"})
    void shouldNotShortenTheAuctionOfACircuitBreaker(
        final InstrumentState step, final String atStep, final String atEnd) {
        operator(calendar(Map.of(9, CONTINUOUS, 12, step, 18, CLOSED)));
        at(0, 11);
        operator(new ChangeInstrumentRules().instrument(7).circuitBreaker(500, 1, HOUR_NS).callNs(2 * HOUR_NS));
        cross(100);
        assertThat(cross(200)).contains("OPENING_AUCTION CIRCUIT_BREAKER");
        rig.send(101, EngineRig.massCancel());
        assertThat(at(0, 12)).isEqualTo(atStep);
        assertThat(at(0, 13)).isEqualTo(atEnd);
    }

    @Test
    @Rule("CAL-3")
    void shouldOpenWhenAnExtendedAuctionEnds() {
        at(0, 8);
        cross(200);
        operator(new ChangeInstrumentRules().instrument(7).staticPrice(100).bands(500, 0));
        assertThat(at(0, 9)).isEqualTo("OPENING_AUCTION BAND");
        operator(new ChangeInstrumentRules().instrument(7));
        assertThat(at(0, 10)).isEqualTo("CONTINUOUS; fill; fill");
    }

    @Test
    @Rule("CAL-3")
    @Tag(Suite.MEDIUM)
    void shouldOpenTwoThousandInstrumentsWithinTheBudgetOfEachRecord() {
        at(0, 8);
        for (int id = 100; id < 2_100; id++) {
            rig.instrument(id);
            rig.send(EngineRig.OPERATOR, new AssignCalendar().instrument(id).calendar(1));
            rig.send(101, EngineRig.limit(++orders, Side.BUY, 100, 10).instrument(id));
            rig.send(201, EngineRig.limit(++orders, Side.SELL, 100, 10).instrument(id));
        }
        final List<String> first = rig.time(ns(0, 9)).send(101, EngineRig.limit(++orders, Side.BUY, 100, 10));
        assertThat(first).hasSizeLessThan(Budget.EVENTS_PER_RECORD / 2).last().asString().endsWith("BUSY");
        assertThat(told(first).split("; ")).filteredOn("fill"::equals).hasSize(4_000);
        assertThat(rig.engine().venue().instruments()).allMatch(listing -> listing.state() == CONTINUOUS);
    }

    @Test
    @Rule("AUC-6")
    void shouldLeaveTheEndOfItsOwnAuctionToTheCalendarWhenLogicVersion8Begins() {
        operator(calendar(Map.of(9, CONTINUOUS, 12, OPENING_AUCTION, 14, CONTINUOUS, 18, CLOSED)));
        at(0, 11);
        operator(new ChangeInstrumentRules().instrument(7).circuitBreaker(500, 1, 5 * HOUR_NS));
        cross(100);
        at(0, 12);
        rig.open(SITES, Genesis.SITES);
        IntStream.range(0, 3).forEach(member -> rig.report(SITES, member, 8));

        assertThat(operator(new ChangeLogicVersion().logicVersion(8))).isEmpty();
        assertThat(rig.engine().nextDueNs()).isEqualTo(ns(0, 14));
    }

    private String restartFromAnAuctionAt(final long timeNs) {
        at(0, 8);
        cross(100);
        rig.open(SITES, Genesis.SITES);
        rig.report(SITES, 0, 7);
        return told(rig.time(timeNs).term(2));
    }

    private static long ns(final int day, final int hour) {
        return TimeUnit.SECONDS.toNanos(MONDAY.plusDays(day).atTime(hour, 0).atZone(ZONE).toEpochSecond());
    }

    private String at(final int day, final int hour) {
        return told(rig.timeAdvanced(ns(day, hour)));
    }

    private String state(final InstrumentState next) {
        return told(rig.state(next));
    }

    private String operator(final Command<?> command) {
        return told(rig.send(EngineRig.OPERATOR, command));
    }

    private String cross(final long price) {
        order(Side.BUY, price);
        return order(Side.SELL, price);
    }

    private String order(final Side side, final long price) {
        return told(rig.send(side == Side.BUY ? 101 : 201,
            EngineRig.limit(++orders, side, price, 10).timeInForce(TimeInForce.DAY)));
    }

    /** Summarises the last record and those that are due at once. The reason SCHEDULED is left out. */
    private String told(final List<String> record) {
        assertThat(record).noneMatch(event -> event.contains("REFUSED"));
        final Summary summary = new Summary(new ArrayList<>());
        for (int records = 0;; records++) {
            assertThat(records).isLessThan(5);
            new EventDispatcher()
                .dispatchAll(rig.events.buffer(), rig.events.eventsOffset(), rig.events.eventsLength(), summary);
            rig.engine(SnapshotCopy.of(rig.engine(), CONFIG));
            if (rig.engine().nextDueNs() > rig.engine().timeNs()) {
                return String.join("; ", summary.words).replace(" SCHEDULED", "");
            }
            rig.timeAdvanced(rig.engine().timeNs());
        }
    }

    private record Summary(List<String> words) implements EventListener {
        @Override
        public void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
            words.add(event.state() + " " + event.reason());
        }

        @Override
        public void onCommandRejected(final CommandRejectedDecoder event) {
            words.add(event.reason().name());
        }

        @Override
        public void onOrderExecuted(final OrderExecutedDecoder event) {
            words.add("fill");
        }

        @Override
        public void onOrderExpired(final OrderExpiredDecoder event) {
            words.add(event.reason().name());
        }
    }
}
