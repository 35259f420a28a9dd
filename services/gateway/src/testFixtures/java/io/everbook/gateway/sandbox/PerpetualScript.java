package io.everbook.gateway.sandbox;

import io.everbook.api.AdjustBalance;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.NewOrder;
import io.everbook.api.Remark;
import io.everbook.api.SetName;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.state.Memo;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PremiumMode;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Side;

import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * The life of one perpetual, step by step. Each trader has one id as participant, account and session, and a leverage
 * of 10. Prices have two decimals, quantities three and USD six. The maintenance rate is 5 %.
 *
 * @param sender submits a command for a session.
 * @param clock  advances the exchange's clock by some nanoseconds, and returns the new time.
 */
public record PerpetualScript(BiConsumer<Integer, Command<?>> sender, LongUnaryOperator clock) {
    public static final int INSTRUMENT = 9;
    public static final int USD = 9;
    public static final int LONG = 11;
    public static final int SHORT = 12;
    public static final int ISOLATED = 13;
    public static final int UNFUNDED = 14;

    private static final int FEED = 15;
    private static final long INTERVAL_MS = 60_000;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(INTERVAL_MS);

    /** Returns engine settings with the extension. */
    public static EngineConfig.Builder engine() {
        return EngineConfig.builder().spotRisk().extension(Perpetuals.NAME, new Perpetuals());
    }

    /** Lists SOL-PERP at an index of 100, at the start of a funding interval. */
    public PerpetualScript define() {
        clock.applyAsLong(INTERVAL_NS - clock.applyAsLong(0) % INTERVAL_NS);
        operator(new ChangePolicy().extension(Perpetuals.NAME),
            new DefineInstrument().instrument(INSTRUMENT).tickSize(100).lotSize(1).priceRange(100, 1_000_000),
            new ChangeInstrumentTerms().instrument(INSTRUMENT).decimals(2, 3, 3, 6),
            new ChangeInstrumentRules().instrument(INSTRUMENT).assets(8, USD),
            new SetName().kind(NameKind.INSTRUMENT).id(INSTRUMENT).name("SOL-PERP"),
            new SetName().kind(NameKind.ASSET).id(USD).name("USD"),
            PerpetualCommands.definePerpetual(INSTRUMENT, PerpetualSettings.builder().tier(0, 50_000, 10)
                .maxPosition(100_000).quorum(1).markMode(MarkMode.INDEX).premiumMode(PremiumMode.MARK)
                .maxAgeMs(2 * INTERVAL_MS).intervalMs(INTERVAL_MS).ratePeriodMs(INTERVAL_MS).interest(1_000)
                .damper(1_000).graceMs(0).build()),
            new DefineParticipant().participant(FEED),
            new DefineSession().newSession(FEED).participant(FEED).trader(false).prices(true));
        index(100);
        trader(LONG, 100);
        trader(SHORT, 10_000);
        trader(ISOLATED, 1_000);
        trader(UNFUNDED, 10);
        sender.accept(ISOLATED, PerpetualCommands.setMarginMode(0, INSTRUMENT, MarginMode.ISOLATED));
        return this;
    }

    private void trader(final int id, final long dollars) {
        operator(new DefineParticipant().participant(id), new DefineSession().newSession(id).participant(id),
            new DefineAccount().account(id).participant(id), new ChangeSession().targetSession(id).account(id),
            new AdjustBalance().account(id).asset(USD).deposit(dollars * 1_000_000));
        sender.accept(id, PerpetualCommands.setLeverage(0, INSTRUMENT, 10));
    }

    /** Trade 1: LONG buys 8 from SHORT at 100. Two bids stay in the book. */
    public PerpetualScript open() {
        order(SHORT, Side.SELL, 100, 8);
        order(LONG, Side.BUY, 100, 8);
        order(UNFUNDED, Side.BUY, 99, 1);
        order(ISOLATED, Side.BUY, 88, 3);
        sender.accept(ISOLATED, PerpetualCommands.moveMargin(0, INSTRUMENT, 50_000_000));
        return this;
    }

    /** LONG pays 0.80 to SHORT. */
    public PerpetualScript payFunding() {
        clock.applyAsLong(INTERVAL_NS);
        return finishWork();
    }

    /**
     * The index falls to 85, and LONG is liquidated. The bid of UNFUNDED is cancelled, ISOLATED buys 3 at 88 in
     * trade 2, and SHORT is deleveraged by 5 at 87.36 in trade 3.
     */
    public PerpetualScript crash() {
        index(85);
        return finishWork();
    }

    /** Halts the instrument, and busts trade 3. */
    public PerpetualScript bust() {
        operator(new ChangeInstrumentState().instrument(INSTRUMENT).state(InstrumentState.HALTED),
            new BustTrade().instrument(INSTRUMENT).bust(3));
        return finishWork();
    }

    /** Closes all positions of the halted instrument at 90. */
    public PerpetualScript settle() {
        operator(PerpetualCommands.settleFinally(INSTRUMENT, 9_000));
        return finishWork();
    }

    /** Enters a limit order at a whole price and quantity. */
    public void order(final int trader, final Side side, final long price, final long quantity) {
        sender.accept(trader, new NewOrder().instrument(INSTRUMENT).clientOrderId(side + "@" + price).side(side)
            .limit(price * 100).quantity(quantity * 1_000));
    }

    private void index(final long price) {
        sender.accept(
            FEED, PerpetualCommands.setPrices(0, new PriceEntry(INSTRUMENT, price * 100, 0, clock.applyAsLong(0))));
    }

    /** The work runs in records whose memos name another customer's party, which no report may repeat. */
    private PerpetualScript finishWork() {
        for (int i = 0; i < 4; i++) {
            sender.accept(UNFUNDED, new Remark().memo(new Memo().add(Memo.PARTIES, "|D3:stranger").bytes()));
        }
        return this;
    }

    private void operator(final Command<?>... commands) {
        Stream.of(commands).forEach(command -> sender.accept(SandboxMarket.OPERATOR, command));
    }
}
