package io.everbook.testkit.verify.alerts;

import io.everbook.api.AdjustBalance;
import io.everbook.api.Balances;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineSession;
import io.everbook.api.EverbookException;
import io.everbook.api.Explain;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.Transfer;
import io.everbook.cli.admin.OperatorSession;
import io.everbook.client.ClientConfig;
import io.everbook.engine.Genesis;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.verify.client.Clients;
import io.everbook.testkit.verify.client.Market;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Takes a perpetual through an auction, a deficit and a payment of the insurance fund, with ordinary commands. Its
 * risk settings are the defaults. Used by the drill's thread.
 */
final class TroubledPerpetual {
    private static final int INSTRUMENT = 20;
    private static final int QUOTE = 1;
    private static final int BASE = 2;
    private static final int TRADER = 20;
    private static final int FEED = 21;
    private static final int LONG = 1;
    private static final int SHORT = 2;
    private static final int LEVERAGE = 10;
    private static final long LOTS = 10;
    private static final long PRICE = 10_000;
    private static final long AMPLE = 1_000_000;
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final Rig rig;
    private final Clients clients;
    private final String secret;
    private long lastOrder;

    /** Lists the perpetual, and prices it for the rest of the drill. */
    TroubledPerpetual(final Rig rig, final Clients clients, final Market market) {
        this.rig = rig;
        this.clients = clients;
        secret = market.secrets().get(Genesis.OPERATOR_PARTICIPANT);
        final int firm = Genesis.OPERATOR_PARTICIPANT;
        List.of(new ChangePolicy().extension(Perpetuals.NAME),
            new DefineSession().newSession(TRADER).participant(firm),
            new DefineSession().newSession(FEED).participant(firm).trader(false).prices(true),
            new DefineInstrument().instrument(INSTRUMENT).priceRange(1, 10 * PRICE),
            new ChangeInstrumentRules().instrument(INSTRUMENT).assets(BASE, QUOTE)
                .circuitBreaker(100, 2, HOUR_NS).callNs(HOUR_NS),
            new DefineAccount().account(LONG).participant(firm), new DefineAccount().account(SHORT).participant(firm),
            new AdjustBalance().account(LONG).asset(QUOTE).deposit(PRICE * LOTS / LEVERAGE),
            new AdjustBalance().account(SHORT).asset(QUOTE).deposit(AMPLE),
            new Transfer().requestId(new UUID(1, 1)).fromAccount(Balances.CORRECTIONS_ACCOUNT)
                .toAccount(Perpetuals.FUND_ACCOUNT).asset(QUOTE).amount(AMPLE)).forEach(clients::administer);
        try (OperatorSession feed = logOn(FEED)) {
            clients.administer(PerpetualCommands.definePerpetual(INSTRUMENT, PerpetualSettings.builder()
                .tier(0, 50_000, LEVERAGE).maxPosition(100 * LOTS).quorum(1)
                .maxAgeMs(TimeUnit.NANOSECONDS.toMillis(HOUR_NS)).build()));
            send(feed, index(PRICE));
        }
    }

    /** Opens a position at the highest leverage. A second match, 2 % lower, then starts an auction. */
    void tripCircuitBreaker() {
        try (OperatorSession trader = logOn(TRADER)) {
            send(trader, PerpetualCommands.setLeverage(LONG, INSTRUMENT, LEVERAGE));
            send(trader, order(LONG, Side.BUY, PRICE, LOTS));
            send(trader, order(SHORT, Side.SELL, PRICE, LOTS));
            send(trader, order(SHORT, Side.BUY, PRICE - PRICE / 50, 1));
            send(trader, order(LONG, Side.SELL, PRICE - PRICE / 50, 1).timeInForce(TimeInForce.IOC));
        }
    }

    /** The long position loses twice its margin, and cannot be liquidated during the auction. */
    void lowerIndex() {
        try (OperatorSession feed = logOn(FEED)) {
            send(feed, index(PRICE - 2 * PRICE / LEVERAGE));
        }
    }

    /** The liquidation follows, and leaves the deficit to the fund. */
    void endAuction() {
        try (OperatorSession trader = logOn(TRADER)) {
            send(trader, new MassCancel());
        }
        clients.administer(new ChangeInstrumentState().instrument(INSTRUMENT).state(InstrumentState.CONTINUOUS));
    }

    private NewOrder order(final int account, final Side side, final long price, final long lots) {
        return new NewOrder().instrument(INSTRUMENT).account(account).clientOrderId(0, ++lastOrder).side(side)
            .limit(price).quantity(lots);
    }

    private static Command<?> index(final long price) {
        return PerpetualCommands.setPrices(
            0, new PriceEntry(INSTRUMENT, price, 0, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())));
    }

    private static void send(final OperatorSession session, final Command<?> command) {
        final Reason outcome = session.send(command);
        if (outcome != Reason.NONE) {
            throw new EverbookException(command.getClass().getSimpleName() + " was rejected: " + outcome);
        }
    }

    /** Logs on to another session of the operator's firm. */
    private OperatorSession logOn(final int session) {
        return OperatorSession.open(new ClientConfig().members(rig.members()).session(session)
            .participant(Genesis.OPERATOR_PARTICIPANT).secret(secret), new Explain().text("alert drill"));
    }
}
