package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendOrder;
import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.BustTrade;
import io.everbook.api.CancelOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.LogOutParticipant;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.MoveLeader;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.ParticipantKey;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.RequireApproval;
import io.everbook.api.RevokeKey;
import io.everbook.api.ScheduleInstrumentState;
import io.everbook.api.SetCancelCountdown;
import io.everbook.api.SetClientIdWindow;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.api.SetFees;
import io.everbook.api.SetMarketMakerProtection;
import io.everbook.api.SetQuota;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;

import java.util.Map;
import java.util.function.Function;

/**
 * Every command that a session sends and numbers, such that nothing but the sender's rights keeps it from being
 * accepted. One that concerns somebody is made for whom it is to concern.
 */
final class SentCommands {
    static final int INSTRUMENT = 7;

    /** Those that name a session, an account or an order. */
    static final Map<String, Function<Whom, Command<?>>> CONCERNING = Map.of(
        "CancelReplace", whom -> new CancelReplace().instrument(INSTRUMENT).origOrderId(whom.order())
            .with(new NewSpecialOrder().clientOrderId(0, 1).side(Side.SELL).quantity(10).limit(115)),
        "CancelOrder", whom -> new CancelOrder().instrument(INSTRUMENT).orderId(whom.order()),
        "AmendOrder", whom -> new AmendOrder().instrument(INSTRUMENT).orderId(whom.order()).quantity(10),
        "AmendSpecialOrder",
        whom -> new AmendSpecialOrder().instrument(INSTRUMENT).orderId(whom.order()).quantity(10),
        "MassCancel", whom -> new MassCancel().targetSession(whom.session()),
        "DefineAccount", whom -> new DefineAccount().account(9).participant(whom.participant()),
        "ChangeAccount", whom -> new ChangeAccount().account(whom.account()).enabled(false),
        "ChangeSession", whom -> new ChangeSession().targetSession(whom.session()).throttle(1, 100),
        "AdjustBalance", whom -> new AdjustBalance().account(whom.account()).asset(1).deposit(100),
        "SetFees", whom -> new SetFees().account(whom.account()).rates(0, 100));

    /** What undoes a limit that the exchange has set. */
    static final Map<String, Function<Whom, Command<?>>> UNDOING = Map.of(
        "ChangeAccount", whom -> new ChangeAccount().account(whom.account()).enabled(true),
        "ChangeSession", whom -> new ChangeSession().targetSession(whom.session()).throttle(2, 100));

    /** Those that concern the sender alone. */
    static final Map<String, Command<?>> OWN = Map.of(
        "NewOrder", EngineRig.limit(1, Side.BUY, 95, 10),
        "NewSpecialOrder", new NewSpecialOrder().instrument(INSTRUMENT).clientOrderId(0, 1).side(Side.BUY)
            .quantity(10).limit(95),
        "NewOrderList", new NewOrderList().instrument(INSTRUMENT).oto(leg(1), leg(2)),
        "MassQuote", new MassQuote().quoteId(3).quote(INSTRUMENT, 95, 10, 0, 0),
        "SetClientIdWindow", new SetClientIdWindow().orders(8),
        "SetCancelCountdown", new SetCancelCountdown().instrument(INSTRUMENT).timeoutNs(100),
        "SetDeadMansSwitch", new SetDeadMansSwitch().timeoutNs(100),
        "SetMarketMakerProtection", new SetMarketMakerProtection().instrument(INSTRUMENT).limit(50, 100));

    /** Those that concern all, but for the change of logic version. */
    static final Map<String, Command<?>> MARKET = Map.of(
        "DefineParticipant", new DefineParticipant().participant(30),
        "DefineSession", new DefineSession().newSession(301).participant(20).window(4),
        "DefineInstrument", new DefineInstrument().instrument(8).tickSize(5).lotSize(10)
            .priceRange(5, 1_000).quantityRange(10, 1_000),
        "ChangeInstrumentState", new ChangeInstrumentState().instrument(INSTRUMENT).state(InstrumentState.HALTED),
        "ChangeInstrument", new ChangeInstrument().instrument(INSTRUMENT).tickSize(5).lotSize(10)
            .priceRange(5, 1_000).quantityRange(10, 1_000),
        "ChangeInstrumentRules", new ChangeInstrumentRules().instrument(INSTRUMENT),
        "RemoveInstrument", new RemoveInstrument().instrument(INSTRUMENT),
        "ScheduleInstrumentState",
        new ScheduleInstrumentState().instrument(INSTRUMENT).state(InstrumentState.HALTED).atNs(9_000),
        "BustTrade", new BustTrade().instrument(INSTRUMENT).bust(1),
        "ChangePolicy", new ChangePolicy().fees("LATER"));

    /** What sites alone know, for everybody. */
    static final Map<String, Command<?>> OF_SITES = Map.of(
        "DefineKey", new DefineKey().participant(20).name("desk").proof("ed25519:" + "ab".repeat(32)),
        "RevokeKey", new RevokeKey().participant(20).name(ParticipantKey.CONFIGURED),
        "LogOutParticipant", new LogOutParticipant().participant(20),
        "SetQuota", new SetQuota().participant(20).messages(1),
        "RequireApproval", new RequireApproval().commandTemplate(new BustTrade().templateId()).required(false),
        "MoveLeader", new MoveLeader().target(1));

    private SentCommands() {
    }

    private static OrderLeg leg(final long clientId) {
        return new OrderLeg().clientOrderId(0, clientId).quantity(10).limit(95);
    }

    /** Whom a command concerns: a session and what belongs to it. */
    record Whom(int session, int participant, int account, long order) {
    }
}
