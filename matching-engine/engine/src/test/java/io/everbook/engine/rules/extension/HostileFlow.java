package io.everbook.engine.rules.extension;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendOrder;
import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.BustTrade;
import io.everbook.api.Bytes32;
import io.everbook.api.CancelOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSession;
import io.everbook.api.CloseAccount;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.ProtectMarketMaker;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.Reopen;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.ScheduleInstrumentState;
import io.everbook.api.SetBustWindow;
import io.everbook.api.SetCancelCountdown;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.api.SetFees;
import io.everbook.api.SetMarketMakerProtection;
import io.everbook.api.SteerReopening;
import io.everbook.api.StopTrigger;
import io.everbook.api.Transfer;
import io.everbook.api.Withdrawal;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.engine.ExtensionsView;
import io.everbook.engine.ListingDetails;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.CancelReplaceMode;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.Steering;
import io.everbook.protocol.TimeInForce;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;

/** Generates the commands of customers and of an operator who restarts the hostile extension after each fault. */
final class HostileFlow {
    static final int SPOT = 1;
    static final int HONEST = 2;
    /** The hostile extension owns this instrument, clears the next two, and may take the rest. */
    static final int OWNED = 3;
    static final int INSTRUMENTS = 9;
    /** The last two accounts are rarely used, so that they can be closed. */
    static final int ACCOUNTS = 6;
    static final int QUOTE = 1;
    static final int BASE = 2;
    static final int TAKER_RATE = 2_000;

    private static final int FIRM = 2;
    private static final int TRADERS = 4;
    private static final int WALLET = 20;
    private static final long SECOND = 1_000_000_000;

    private final SplittableRandom random;
    private final MatchingEngine engine;
    private long timeNs = SECOND;
    private long ids;

    /** One record. Without a command, it only advances the time. */
    record Step(long timeNs, int session, Command<?> command, boolean restores) {
    }

    HostileFlow(final long seed, final MatchingEngine engine) {
        this.engine = engine;
        random = new SplittableRandom(seed);
    }

    static void setUp(final Driver driver) {
        final Consumer<Command<?>> operator = command -> driver.send(Driver.OPERATOR, command);
        operator.accept(new DefineParticipant().participant(FIRM));
        operator.accept(new SetFees().rates(-1_000, TAKER_RATE));
        operator.accept(new SetBustWindow().trades(32));
        for (int account = 1; account <= TRADERS; account++) {
            operator.accept(new DefineAccount().account(account).participant(FIRM));
            operator.accept(new DefineSession().newSession(account + 1).participant(FIRM).window(4));
            operator.accept(new ChangeSession().targetSession(account + 1).account(Math.max(2, account)));
            operator.accept(new AdjustBalance().account(account).asset(QUOTE).deposit(10_000L << account));
            operator.accept(new AdjustBalance().account(account).asset(BASE).deposit(100L << account));
            driver.logon(account + 1, FIRM);
        }
        // It owns the ordinary orders of accounts without a session, so all orders of the operator are forced.
        operator.accept(new DefineSession().newSession(WALLET + 100).participant(FIRM).window(4));
        operator.accept(new DefineSession().newSession(WALLET).participant(FIRM).trader(false).custody(true).window(4));
        operator.accept(new DefineChannel().channel(1).custodySession(WALLET));
        driver.logon(WALLET, FIRM);
        driver.send(WALLET, new ResumeChannel().channel(1));
        for (int id = 1; id <= OWNED + 2; id++) {
            operator.accept(definition().instrument(id));
            operator.accept(new ChangeInstrumentRules().instrument(id).assets(BASE, QUOTE));
        }
        operator.accept(new ChangePolicy().extension("HONEST"));
        operator.accept(ExtensionCommand.administrative(HonestExtension.ID, 0));
    }

    /** The hostile extension acts as soon as it is activated, so its activation is checked like any other record. */
    Stream<Step> steps() {
        return Stream.concat(IntStream.rangeClosed(OWNED, OWNED + 2).boxed().flatMap(HostileFlow::activation),
            Stream.generate(this::next));
    }

    private static Stream<Step> activation(final int instrument) {
        final Command<?> own = ExtensionCommand.administrative(HostileExtension.ID, HostileExtension.OWN)
            .instrument(instrument).values(instrument == OWNED ? 0 : 1);
        return Stream.of(new ChangePolicy().extension("HOSTILE"), own)
            .map(command -> new Step(1_000L * instrument, Driver.OPERATOR, command, false));
    }

    private Step next() {
        timeNs += 1 + random.nextLong(oneIn(40) ? 2 * SECOND : SECOND / 1_000);
        if (engine.nextDueNs() <= timeNs && !oneIn(3)) {
            return step(0, null);
        }
        if (engine.extensions().list().stream().anyMatch(ExtensionsView.Status::failed) && oneIn(3)) {
            return step(Driver.OPERATOR, new ChangePolicy().extension(oneIn(2) ? "HOSTILE" : "HOSTILE2"));
        }
        final int instrument = oneIn(3) ? OWNED + 1 : 1 + random.nextInt(oneIn(5) ? INSTRUMENTS : OWNED + 2);
        final Command<?> repair = repair(engine.venue().instrument(instrument));
        if (repair != null) {
            return step(Driver.OPERATOR, repair.instrument(instrument));
        }
        final int session = 2 + random.nextInt(TRADERS);
        return switch (random.nextInt(20)) {
            case 0 -> step(Driver.OPERATOR, operation(instrument).instrument(instrument));
            case 1 -> step(Driver.OPERATOR, administration());
            case 2, 3, 4 -> step(session, ExtensionCommand.of(HostileExtension.ID, 1).values(random.nextLong()));
            case 5, 6, 7 -> change();
            case 8 -> step(session, quoting(instrument));
            case 9 -> step(session, list().account(account()).instrument(instrument));
            case 10, 11, 12, 13, 14 -> step(session, special().instrument(instrument));
            default -> step(session, new NewOrder().instrument(instrument).account(account()).clientOrderId(0, ++ids)
                .side(side()).limit(price()).quantity(quantity()).timeInForce(timeInForce()));
        };
    }

    private Step step(final int session, final Command<?> command) {
        return new Step(timeNs, session, command, oneIn(40));
    }

    /** Returns the next command on the way to continuous trading, or null. */
    private Command<?> repair(final VenueView.Listing listing) {
        if (listing == null || listing.quote().id() == 0) {
            return listing == null ? definition() : rules();
        }
        return switch (listing.state()) {
            case CONTINUOUS -> null;
            case HALTED, CLOSED -> oneIn(4) ? null : new ChangeInstrumentState().state(InstrumentState.OPENING_AUCTION);
            case CLOSING_AUCTION -> oneIn(5) ? new ChangeInstrumentState().state(InstrumentState.CLOSED) : null;
            default -> oneIn(7) ? new ChangeInstrumentState().state(InstrumentState.CONTINUOUS) : null;
        };
    }

    private Command<?> operation(final int instrument) {
        final ListingDetails details = engine.venue().listingDetails(instrument);
        final long trade = details.lastTradeId() - random.nextInt(3);
        return switch (instrument > OWNED + 2 && oneIn(2) ? 0 : random.nextInt(12)) {
            case 0 -> instrument > OWNED + 1 ? new RemoveInstrument() : rules();
            case 1, 2 -> new ChangeInstrumentState().state(any(InstrumentState.values()));
            case 3 -> new ScheduleInstrumentState().state(any(InstrumentState.values())).atNs(soon());
            case 4 -> new SteerReopening().steering(any(Steering.values()));
            case 5 -> reopening();
            case 6 -> new ChangeInstrument().tickSize(oneIn(2) ? 1 : 5).lotSize(oneIn(4) ? 1 : 2)
                .priceRange(5, oneIn(4) ? 110 : 1_000).quantityRange(2, 1_000);
            case 7, 8 -> new BustTrade().bust(trade);
            case 9, 10 -> new BustTrade().correct(trade, price());
            default -> rules();
        };
    }

    private Command<?> administration() {
        final int asset = oneIn(3) ? BASE : QUOTE;
        final int spare = ACCOUNTS - random.nextInt(2);
        final int fund = ExtensionIds.account(HostileExtension.ID, ExtensionIds.FUND);
        return switch (random.nextInt(12)) {
            case 0 -> oneIn(4) ? new SteerReopening().steering(Steering.OUTAGE) : reopening();
            case 1, 2, 3 -> new ChangeAccount().account(account()).enabled(!oneIn(16));
            case 4 -> new DefineAccount().account(spare).participant(FIRM);
            case 5, 6 -> engine.balance(spare, asset) > 0
                ? new AdjustBalance().account(spare).asset(asset).withdraw(engine.balance(spare, asset))
                : new CloseAccount().account(spare);
            case 7 -> new AdjustBalance().account(account()).asset(asset).deposit(5_000);
            case 8 -> new AdjustBalance().account(account()).asset(asset).withdraw(price());
            case 9 -> new RequestWithdrawal().expireTimeNs(soon())
                .terms(new Withdrawal(new UUID(0, ++ids), account(), asset, price(), 1, 1, Bytes32.ZERO));
            default -> new Transfer().requestId(new UUID(0, ++ids)).asset(asset).amount(price())
                .fromAccount(oneIn(3) ? fund : account()).toAccount(oneIn(3) ? fund : account());
        };
    }

    private Step change() {
        final List<VenueView.LiveOrder> orders = new ArrayList<>();
        engine.venue().forEachOrder(orders::add);
        if (orders.isEmpty()) {
            return step(0, null);
        }
        final VenueView.LiveOrder order = orders.get(random.nextInt(orders.size()));
        final UUID id = new UUID(order.clientIdHigh(), order.clientIdLow());
        final Command<?> command = switch (random.nextInt(6)) {
            case 0 -> new AmendOrder().clientOrderId(id).quantity(quantity());
            case 1, 2 -> new AmendOrder().clientOrderId(id).price(price()).quantity(quantity());
            case 3 -> new AmendSpecialOrder().clientOrderId(id).stopPrice(price());
            case 4 -> new CancelReplace().origClientOrderId(id).with(special()).mode(any(CancelReplaceMode.values()));
            default -> new CancelOrder().clientOrderId(id);
        };
        return step(order.session(), command.instrument(order.instrument()));
    }

    private Command<?> quoting(final int instrument) {
        final long bid = price();
        return switch (random.nextInt(16)) {
            case 0 -> new MassCancel().side(side());
            case 1 -> new SetDeadMansSwitch().timeoutNs(oneIn(3) ? SECOND : 0);
            case 2, 3 -> new SetMarketMakerProtection().instrument(instrument).limit(quantity(), SECOND);
            case 4 -> oneIn(3) ? new SetCancelCountdown().instrument(instrument).timeoutNs(SECOND)
                : new ProtectMarketMaker().instrument(instrument).quantityLimit(quantity()).windowNs(SECOND);
            default -> new MassQuote().quoteId(++ids).account(account())
                .quote(instrument, bid, quantity(), bid + 10, quantity())
                .quote(1 + instrument % (OWNED + 2), bid - 5, quantity(), bid + 5, quantity());
        };
    }

    private NewSpecialOrder special() {
        final NewSpecialOrder order = new NewSpecialOrder().account(account()).clientOrderId(0, ++ids).side(side());
        if (oneIn(25)) {
            return order.market().quoteAmount(20 * price()).timeInForce(TimeInForce.IOC);
        }
        order.quantity(quantity()).timeInForce(timeInForce());
        if (oneIn(4)) {
            order.reduceOnly();
        }
        if (oneIn(4)) {
            order.selfTradePrevention(any(SelfTradePrevention.values()));
        }
        return switch (random.nextInt(18)) {
            case 0, 1 -> order.market();
            case 2 -> oneIn(2) ? order.market().protection(10) : order.market().restAtProtection(5);
            case 3 -> trigger(order.stop(price()));
            case 4, 5 -> trigger(order.stopLimit(price(), price()));
            case 6 -> trigger(oneIn(2) ? order.marketIfTouched(price()) : order.limitIfTouched(price(), price()));
            case 7 -> trigger(oneIn(2) ? order.trailing(500) : order.trailingLimit(500, price()));
            case 8 -> order.pegged(any(PegPrice.values()), 0);
            case 9 -> order.pegged(any(PegPrice.values()), 0).following();
            case 10, 11 -> order.limit(price()).iceberg(4);
            case 12 -> order.limit(price()).hidden();
            case 13 -> order.limit(price()).minQuantity(8);
            case 14 -> order.limit(price()).goodTill(soon());
            case 15 -> oneIn(2) ? order.limit(price()).postOnly() : order.limit(price()).postOnlySliding();
            default -> order.limit(price());
        };
    }

    private NewSpecialOrder trigger(final NewSpecialOrder stop) {
        return switch (random.nextInt(4)) {
            case 0 -> stop.triggerOn(StopTrigger.MARK);
            case 1 -> stop.triggerOn(StopTrigger.INDEX);
            default -> stop;
        };
    }

    private NewOrderList list() {
        final Side side = side();
        final long quantity = quantity();
        final long away = (side == SELL ? 5L : -5L) * random.nextInt(1, 4);
        final boolean reduces = oneIn(4);
        final OrderLeg working = leg(side == BUY ? SELL : BUY, quantity).limit(price());
        final OrderLeg limit = leg(side, quantity).limit(100 + away).reduceOnly(reduces);
        final OrderLeg stop = leg(side, quantity).stopLimit(100 - away, price()).reduceOnly(reduces);
        return switch (random.nextInt(3)) {
            case 0 -> new NewOrderList().oco(limit, stop);
            case 1 -> new NewOrderList().oto(working, limit);
            default -> new NewOrderList().otoco(working, limit, stop);
        };
    }

    private OrderLeg leg(final Side side, final long quantity) {
        return new OrderLeg().clientOrderId(0, ++ids).side(side).quantity(quantity);
    }

    private static DefineInstrument definition() {
        return new DefineInstrument().tickSize(5).lotSize(2).priceRange(5, 1_000).quantityRange(2, 1_000);
    }

    private ChangeInstrumentRules rules() {
        return new ChangeInstrumentRules().assets(BASE, QUOTE).staticPrice(100).callNs(SECOND)
            .bands(oneIn(2) ? 3_000 : 0, oneIn(4) ? 1_500 : 0).circuitBreaker(oneIn(4) ? 2_000 : 0, 2, SECOND)
            .maxElections(oneIn(4) ? 1 : 0).allocation(oneIn(4) ? any(Allocation.values()) : Allocation.FIFO, 0);
    }

    private Reopen reopening() {
        return new Reopen().step(oneIn(2) ? InstrumentState.OPENING_AUCTION : InstrumentState.CANCEL_ONLY, SECOND / 50)
            .step(InstrumentState.CONTINUOUS, 0);
    }

    private TimeInForce timeInForce() {
        return switch (random.nextInt(8)) {
            case 0 -> any(TimeInForce.values());
            case 1 -> TimeInForce.FOK;
            default -> TimeInForce.GTC;
        };
    }

    private int account() {
        return 1 + random.nextInt(oneIn(20) ? ACCOUNTS : TRADERS);
    }

    private Side side() {
        return oneIn(2) ? BUY : SELL;
    }

    private long price() {
        return 5L * random.nextInt(17, 24);
    }

    private long quantity() {
        return 2L * random.nextInt(1, oneIn(8) ? 40 : 10);
    }

    private long soon() {
        return timeNs + 1 + random.nextLong(SECOND);
    }

    /** Omits the last constant, which is NULL_VAL. */
    private <T> T any(final T[] constants) {
        return constants[random.nextInt(constants.length - 1)];
    }

    private boolean oneIn(final int odds) {
        return random.nextInt(odds) == 0;
    }
}
