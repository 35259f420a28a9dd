package io.everbook.jmh.pipeline;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.Durability;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.NewOrder;
import io.everbook.api.SetFees;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.nio.file.Path;

/**
 * The embedded exchange with spot risk and fees, called through its public API on the sender's thread. One session
 * trades for all accounts. It takes no snapshots, so its snapshot follower never starts.
 */
final class EverbookPipeline implements Pipeline, EventListener {
    /** The most commands that one fsync covers. */
    static final int GROUP = 4_096;

    private static final int FIRM = 2;

    private final NewOrder order = new NewOrder().instrument(INSTRUMENT);
    private final CancelOrder cancel = new CancelOrder().instrument(INSTRUMENT);
    private final AmendOrder amend = new AmendOrder().instrument(INSTRUMENT);
    private final Responses responses;
    private final EmbeddedExchange exchange;
    private final TradingSession trader;
    private int pending;
    private long taker;

    EverbookPipeline(final Path directory, final Durability durability, final Responses responses) {
        this.responses = responses;
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).durability(durability)
            .groupCommit(GROUP, Long.MAX_VALUE).engine(EngineConfig.builder().spotRisk().conclude()).conclude());
        final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, this);
        final DefineSession session = new DefineSession().newSession(FIRM).participant(FIRM);
        operator.submit(new DefineParticipant().participant(FIRM));
        operator.submit(durability == Durability.DISK ? session.window(GROUP) : session);
        operator.submit(new DefineInstrument().instrument(INSTRUMENT).tickSize(1).lotSize(1));
        operator.submit(new ChangeInstrumentRules().instrument(INSTRUMENT).assets(BASE_ASSET, QUOTE_ASSET));
        operator.submit(new SetFees().rates(1_000, 2_000));
        for (int account = 1; account <= ACCOUNTS; account++) {
            operator.submit(new DefineAccount().account(account).participant(FIRM));
            operator.submit(new AdjustBalance().account(account).asset(BASE_ASSET).deposit(FUNDS));
            operator.submit(new AdjustBalance().account(account).asset(QUOTE_ASSET).deposit(FUNDS));
        }
        trader = exchange.logon(FIRM, this);
    }

    @Override
    public void enter(
        final long id, final boolean buys, final long price, final long quantity, final boolean immediate) {
        submit(order.clientOrderId(1, id).account(Pipeline.account(id)).side(buys ? Side.BUY : Side.SELL)
            .limit(price).quantity(quantity).timeInForce(immediate ? TimeInForce.IOC : TimeInForce.GTC));
    }

    @Override
    public void cancel(final long id) {
        submit(cancel.clientOrderId(1, id));
    }

    @Override
    public void reduce(final long id, final long reduction, final long total) {
        submit(amend.clientOrderId(1, id).quantity(total));
    }

    private void submit(final Command<?> command) {
        final long number = trader.submit(command);
        if (number < 0) {
            throw new EverbookException("submit returned " + number + "; check the free space in "
                + exchange.config().directory());
        }
        pending++;
        complete();
    }

    /** Syncs as soon as no command is waiting, as exchange-core does. */
    @Override
    public void idle() {
        if (pending > 0) {
            exchange.commit();
            complete();
        }
    }

    private void complete() {
        while (pending > trader.unanswered()) {
            pending--;
            responses.complete();
        }
    }

    /** The taker's execution of a trade arrives first. */
    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        if (event.liquidity() == Liquidity.MAKER) {
            responses.tally().traded(event.price(), event.quantity(), event.clientOrderId().low(), taker);
        } else {
            taker = event.clientOrderId().low();
        }
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        responses.tally().rejected();
    }

    @Override
    public void close() {
        exchange.close();
    }
}
