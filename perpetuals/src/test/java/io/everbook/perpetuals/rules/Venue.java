package io.everbook.perpetuals.rules;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.Command;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.engine.MatchingEngine;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PerpetualsView;
import io.everbook.perpetuals.PositionStatus;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;

import java.util.ArrayList;
import java.util.List;

/** A perpetual with k = 1, a mark of 1,000, a maintenance rate of 5 % and no funding, and a rich market maker. */
abstract class Venue {
    static final int BTC = 7;
    static final int ETH = 8;
    static final int MAKER = 1;
    static final int ALICE = 2;
    static final int BOB = 3;
    static final int USD = EngineFixture.USD;
    static final long HOUR_MS = 3_600_000;

    final ExtensionFactory factory;
    final EngineFixture exchange;

    Venue() {
        this(new Perpetuals());
    }

    Venue(final ExtensionFactory factory) {
        this(factory, MatchingEngine.LOGIC_VERSION);
    }

    Venue(final ExtensionFactory factory, final int logicVersion) {
        this.factory = factory;
        exchange = new EngineFixture(factory, logicVersion);
        list(BTC);
        account(MAKER, 1L << 40);
    }

    static PerpetualSettings.Builder settings() {
        return PerpetualSettings.builder().tier(0, 50_000, 10).maxPosition(100_000_000).quorum(1)
            .markMode(MarkMode.INDEX).maxAgeMs(240 * HOUR_MS).cap(0);
    }

    static <T> List<T> all(final Class<T> type, final List<Event> events) {
        return events.stream().map(event -> event instanceof Event.Published published ? published.decode() : event)
            .filter(type::isInstance).map(type::cast).toList();
    }

    static List<EndReason> ends(final List<Event> events) {
        return all(Event.Ended.class, events).stream().map(Event.Ended::reason).toList();
    }

    final void list(final int instrument) {
        exchange.instrument(instrument, 1, 1, 1, 1_000_000);
        operator(PerpetualCommands.definePerpetual(instrument, settings().build()));
        report(0, instrument, 1_000, 0);
    }

    final void change(final PerpetualSettings.Builder settings) {
        operator(PerpetualCommands.changePerpetual(BTC, settings.build()));
    }

    final void account(final int account, final long balance) {
        exchange.account(account, balance);
        trader(PerpetualCommands.setLeverage(account, BTC, 10));
    }

    /** Opens an account and its position at 1,000. */
    final void open(final int account, final long balance, final long size) {
        account(account, balance);
        exchange.trade(account, MAKER, BTC, size, 1_000);
    }

    final void isolate(final int account) {
        trader(PerpetualCommands.setMarginMode(account, BTC, MarginMode.ISOLATED));
    }

    /** Reports a price one millisecond later. */
    final List<Event> report(final int source, final int instrument, final long index, final long mark) {
        exchange.skipNs(1_000_000);
        return exchange.accept(EngineFixture.FEED, PerpetualCommands.setPrices(
            source, new PriceEntry(instrument, index, mark, exchange.timeMs() * 1_000_000)));
    }

    /** Moves the mark, and returns the events up to the end of the sweep. */
    final List<Event> mark(final long price) {
        final List<Event> events = new ArrayList<>(report(0, BTC, price, 0));
        events.addAll(exchange.advanceMs(0));
        return events;
    }

    final List<Event> state(final InstrumentState state) {
        return operator(new ChangeInstrumentState().instrument(BTC).state(state));
    }

    final NewSpecialOrder order(final int account, final long quantity, final long price) {
        return exchange.order(account, BTC, quantity, price);
    }

    final long rest(final int account, final long quantity, final long price) {
        return all(Event.Accepted.class, trader(order(account, quantity, price))).get(0).orderId();
    }

    final List<Event> operator(final Command<?> command) {
        return exchange.accept(EngineFixture.OPERATOR, command);
    }

    final List<Event> trader(final Command<?> command) {
        return exchange.accept(EngineFixture.TRADER, command);
    }

    final Reason tryOperator(final Command<?> command) {
        return EngineFixture.reason(exchange.send(EngineFixture.OPERATOR, command));
    }

    final Reason tryTrader(final Command<?> command) {
        return EngineFixture.reason(exchange.send(EngineFixture.TRADER, command));
    }

    final void deposit(final int account, final long amount) {
        operator(new AdjustBalance().account(account).asset(USD).deposit(amount));
    }

    final Reason withdraw(final int account, final long amount) {
        return tryOperator(new AdjustBalance().account(account).asset(USD).withdraw(amount));
    }

    final PerpetualsView view() {
        return Perpetuals.view(exchange.engine().extensions().find(Perpetuals.ID));
    }

    final MarketStatus market() {
        return view().market(BTC);
    }

    final PositionStatus position(final int account) {
        return view().position(account, BTC);
    }

    final long balance(final int account) {
        return exchange.engine().balance(account, USD);
    }
}
