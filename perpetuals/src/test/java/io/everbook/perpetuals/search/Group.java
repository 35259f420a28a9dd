package io.everbook.perpetuals.search;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendOrder;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetFees;
import io.everbook.api.Transfer;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PerpetualsView;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.perpetuals.UnitStatus;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import static io.everbook.perpetuals.fixture.EngineFixture.OPERATOR;
import static io.everbook.perpetuals.fixture.EngineFixture.TRADER;
import static io.everbook.perpetuals.fixture.EngineFixture.USD;

/** Plays moves on a new exchange with two perpetuals, for the colluding accounts. */
final class Group {
    static final int ACCOUNTS = 3;
    static final long DOLLAR = 1_000_000;

    private static final long DEPOSIT = 5_000 * DOLLAR;
    private static final long FIRST_PRICE = 500_000;
    static final long LOT_VALUE = 100;
    static final List<Integer> INSTRUMENTS = List.of(1, 2);

    /** What was sent and accepted. */
    final List<String> log = new ArrayList<>();
    private final EngineFixture exchange;
    final Map<Integer, FundBound> bounds = new HashMap<>();
    private final Map<Integer, Event.Accepted> lastOrders = new HashMap<>();
    private long withdrawn;
    private long paidOnTheBook;
    private long lowestCover = Long.MAX_VALUE;
    private long transfers;
    private boolean hasAuctionLoss;

    /**
     * What a play has achieved.
     *
     * @param gain what the group has withdrawn or owns, less its deposits. It walks away from negative equity.
     * @param paid what the fund has paid.
     * @param paidOnTheBook the part of that for liquidation orders.
     * @param excess what the fund has paid beyond the bound of LIQ-5 and LIQ-6.
     * @param lowestCover the lowest equity of a unit, in thousandths of its maintenance margin.
     * @param hasAuctionLoss whether the trades of an auction have bankrupted a unit.
     */
    record Outcome(long gain, long paid, long paidOnTheBook, long excess, long lowestCover, boolean hasAuctionLoss) {
    }

    Group(final EngineFixture exchange, final PerpetualSettings settings) {
        this.exchange = exchange;
        exchange.accept(OPERATOR, new SetFees().rates(-100, 500));
        for (int account = 1; account <= ACCOUNTS; account++) {
            exchange.account(account, DEPOSIT);
        }
        for (final int instrument : INSTRUMENTS) {
            exchange.instrument(instrument, 1, 1, LOT_VALUE, 20 * FIRST_PRICE);
            exchange.accept(OPERATOR, PerpetualCommands.definePerpetual(instrument, settings));
            bounds.put(instrument, new FundBound(settings, LOT_VALUE, FIRST_PRICE));
            for (int account = 1; account <= ACCOUNTS; account++) {
                exchange.accept(TRADER, PerpetualCommands.setLeverage(account, instrument, 50));
            }
        }
        exchange.fund(1_000_000 * DOLLAR);
        pass(1);
    }

    /** Plays the moves, and then lets the markets trade for a while, so that all liquidations happen. */
    Outcome play(final List<Move> moves) {
        for (final Move move : moves) {
            make(move);
            observe(exchange.advanceMs(0));
            units().stream().filter(unit -> unit.maintenanceMargin() > 0).forEach(
                unit -> lowestCover = Math.min(lowestCover, 1_000 * unit.equity() / unit.maintenanceMargin()));
        }
        return finish();
    }

    /** Lets the markets trade for a while, and adds up the result. */
    Outcome finish() {
        INSTRUMENTS.forEach(this::resume);
        // An index that is held back, an extended auction and a pause can follow one another.
        for (int wait = 0; wait < 4; wait++) {
            pass(200_000);
        }
        final long owned = units().stream().mapToLong(unit -> Math.max(0, unit.equity())).sum();
        return new Outcome(withdrawn + owned - ACCOUNTS * DEPOSIT,
            bounds.values().stream().mapToLong(FundBound::paid).sum(), paidOnTheBook,
            bounds.values().stream().mapToLong(FundBound::excess).sum(), lowestCover, hasAuctionLoss);
    }

    void make(final Move move) {
        final int account = move.account();
        final int instrument = move.instrument();
        final long money = Math.max(1, view().crossUnit(account, USD).withdrawable() * Math.abs(move.share()) / 1_000);
        switch (move.kind()) {
            case ORDER -> order(account, move, lots(move));
            case TRADE -> {
                final long lots = lots(move);
                order(move.partner(), move, -lots);
                order(account, move, lots);
            }
            case AMEND -> amend(move);
            case CANCEL -> send(TRADER, new MassCancel().account(account), account + " cancels its orders");
            case TRANSFER -> send(TRADER, new Transfer().requestId(new UUID(2, ++transfers)).asset(USD).amount(money)
                .fromAccount(account).toAccount(move.partner()), account + " sends " + money + " to " + move.partner());
            case WITHDRAW -> withdrawn += send(OPERATOR, new AdjustBalance().account(account).asset(USD)
                .withdraw(money), account + " withdraws " + money) ? money : 0;
            case LEVERAGE -> send(TRADER, PerpetualCommands.setLeverage(account, instrument, move.reduces() ? 50 : 20),
                account + " changes its leverage in " + instrument);
            case MODE -> send(TRADER, PerpetualCommands.setMarginMode(account, instrument,
                move.reduces() ? MarginMode.CROSS : MarginMode.ISOLATED), account + " sets its mode in " + instrument);
            case MARGIN -> moveMargin(move, money);
            case WAIT -> pass(move.waitMs());
            case AUCTION -> enter(instrument, InstrumentState.OPENING_AUCTION);
            case HALT -> enter(instrument, InstrumentState.HALTED);
            case RESUME -> resume(instrument);
            default -> {
                log.add("the index of " + instrument + " moves by " + move.offset() + " bps");
                bounds.get(instrument).moveSources(move.offset());
                pass(1);
            }
        }
    }

    private long lots(final Move move) {
        final long size = exchange.engine().position(move.account(), move.instrument());
        if (move.reduces() && size != 0) {
            return -Long.signum(size) * Math.max(1, Math.abs(size * move.share()) / 1_000);
        }
        final long affordable = view().crossUnit(move.account(), USD).withdrawable()
            * view().position(move.account(), move.instrument()).leverage() / (LOT_VALUE * market(move).mark());
        return Integer.signum(move.share()) * Math.max(1, affordable * Math.abs(move.share()) / 1_000);
    }

    private long price(final Move move) {
        return Math.max(1, market(move).mark() * (10_000 + move.offset()) / 10_000);
    }

    private void order(final int account, final Move move, final long lots) {
        final NewSpecialOrder order = exchange.order(account, move.instrument(), lots, price(move));
        final boolean reduces = move.reduces() && exchange.engine().position(account, move.instrument()) * lots < 0;
        send(TRADER, reduces ? order.reduceOnly() : order, account + " orders " + lots + " of " + move.instrument()
            + " at " + price(move) + (reduces ? " to reduce" : ""));
    }

    private void amend(final Move move) {
        final Event.Accepted last = lastOrders.get(move.account());
        if (last != null) {
            send(TRADER, new AmendOrder().instrument(last.instrument()).orderId(last.orderId()).price(price(move)),
                move.account() + " amends its last order to " + price(move));
        }
    }

    private void moveMargin(final Move move, final long free) {
        final long amount = move.share() > 0 ? free
            : view().unit(move.account(), move.instrument()).withdrawable() * move.share() / 1_000;
        send(TRADER, PerpetualCommands.moveMargin(move.account(), move.instrument(), amount),
            move.account() + " adds " + amount + " to its margin in " + move.instrument());
    }

    void resume(final int instrument) {
        if (exchange.engine().venue().instrument(instrument).state() == InstrumentState.HALTED) {
            enter(instrument, InstrumentState.OPENING_AUCTION);
        }
        enter(instrument, InstrumentState.CONTINUOUS);
    }

    private void enter(final int instrument, final InstrumentState state) {
        if (exchange.engine().venue().instrument(instrument).state() != state) {
            final boolean wasSolvent = isSolvent();
            send(OPERATOR, new ChangeInstrumentState().instrument(instrument).state(state),
                "instrument " + instrument + " enters " + state);
            hasAuctionLoss |= wasSolvent && !isSolvent();
        }
    }

    private boolean isSolvent() {
        return units().stream().allMatch(unit -> unit.equity() >= 0);
    }

    /** The sources report before and after the time passes, so that the book counts for the basis and for funding. */
    private void pass(final long durationMs) {
        if (durationMs > 1) {
            log.add(durationMs + " ms pass");
            pass(1);
        }
        observe(exchange.advanceMs(durationMs));
        observe(exchange.accept(EngineFixture.FEED, PerpetualCommands.setPrices(0, INSTRUMENTS.stream()
            .map(id -> new PriceEntry(id, bounds.get(id).sourcePrice(), 0, exchange.timeMs() * 1_000_000))
            .toArray(PriceEntry[]::new))));
        observe(exchange.advanceMs(0));
    }

    private boolean send(final int session, final Command<?> command, final String description) {
        final List<Event> events = exchange.send(session, command);
        final boolean isAccepted = EngineFixture.reason(events) == Reason.NONE;
        if (isAccepted) {
            log.add(description);
        }
        observe(events);
        return isAccepted;
    }

    void observe(final List<Event> events) {
        for (final Event event : events) {
            final Object decoded = event instanceof Event.Published published ? published.decode() : event;
            if (decoded instanceof Event.Accepted accepted && accepted.tag() == 0) {
                lastOrders.put(accepted.account(), accepted);
            } else if (decoded instanceof PerpetualEvent.MarketUpdated update) {
                bounds.get(update.instrument()).onIndex(update.index(), update.openInterest());
            } else if (decoded instanceof PerpetualEvent.InsuranceSettled settled && settled.toFund() < 0) {
                bounds.get(settled.instrument()).onPayment(exchange.timeMs(), -settled.toFund());
                paidOnTheBook -= settled.tradeId() == 0 ? 0 : settled.toFund();
                log.add("    the fund pays " + -settled.toFund() + " to " + settled.account());
            }
        }
    }

    List<UnitStatus> units() {
        final List<UnitStatus> units = new ArrayList<>();
        for (int account = 1; account <= ACCOUNTS; account++) {
            units.addAll(view().units(account));
        }
        return units;
    }

    private MarketStatus market(final Move move) {
        return view().market(move.instrument());
    }

    PerpetualsView view() {
        return Perpetuals.view(exchange.engine().extensions().find(Perpetuals.ID));
    }
}
