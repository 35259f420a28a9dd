package io.everbook.examples;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.CommandOutcome;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.testkit.PolicyCheck;

import java.nio.file.Path;

/** A risk policy that limits the open quantity of each account on each side of an instrument. It moves no funds. */
public final class ExposureLimit implements RiskPolicy {
    private static final long MAX_OPEN_QUANTITY = 100;

    @Override
    public Reason judge(RiskOrder order) {
        long available = MAX_OPEN_QUANTITY - order.openQuantity(order.side());
        return order.quantity() <= available ? Reason.NONE : Reason.RISK_REFUSED;
    }

    @Override
    public int reservedAsset(RiskOrder order) {
        return order.quoteAsset();
    }

    @Override
    public long reserve(RiskOrder order) {
        return 0;
    }

    @Override
    public void settle(RiskOrder order, long price, long quantity) {
        // Trades are settled outside the exchange.
    }

    /** Checks the policy, then sends three orders. The argument is a new directory for the exchange. */
    public static void main(String[] args) {
        EngineConfig engine = EngineConfig.builder().risk("OPEN100", balances -> new ExposureLimit()).conclude();
        new PolicyCheck(engine).seed(42).commands(1_000).run();

        EmbeddedConfig config = EmbeddedConfig.builder().directory(Path.of(args[0])).engine(engine).conclude();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config)) {
            TradingSession operator = exchange.logon(1, new EventListener() { });
            operator.submit(new DefineParticipant().participant(2));
            operator.submit(new DefineSession().newSession(2).participant(2));
            operator.submit(new DefineAccount().account(2).participant(2));
            operator.submit(new DefineInstrument().instrument(7).tickSize(5).lotSize(10));
            operator.submit(new ChangeInstrumentRules().instrument(7).assets(2, 1));

            Submitter trader = exchange.submitter(2);
            for (long quantity : new long[] {60, 50, 40}) {
                NewOrder order = new NewOrder().instrument(7).account(2).side(Side.BUY).limit(10_005);
                CommandOutcome outcome = trader.submit(order.quantity(quantity)).join();
                System.out.println("buy " + quantity + ": " + (outcome.isAccepted() ? "accepted" : outcome.reason()));
            }
        }
    }
}
