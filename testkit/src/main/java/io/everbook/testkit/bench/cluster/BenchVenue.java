package io.everbook.testkit.bench.cluster;

import io.everbook.api.AdjustBalance;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EverbookException;
import io.everbook.api.NewOrder;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.RevokeKey;
import io.everbook.cli.admin.OperatorSession;
import io.everbook.client.ClientConfig;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.site.access.NewKey;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What {@code bench cluster} defines on a running exchange. Every run uses new ids, and stops if one is already
 * defined, so it never changes or trades in anything that it has not created.
 */
final class BenchVenue {
    private static final String KEY = "bench";
    private static final long FUNDS = 1_000_000_000;
    private static final int LIVE_ORDERS = 64;
    private static final int PRICES = 20;

    private final NewKey key = NewKey.secret();
    private final Deque<Command<?>> undo = new ArrayDeque<>();
    private final int id;
    private final int sessions;

    /** The instrument, participant and account have this id. The sessions and the two assets count up from it. */
    BenchVenue(final int id, final int sessions) {
        this.id = id;
        this.sessions = sessions;
    }

    /** If the benchmark is killed, its orders are cancelled and its key expires. */
    void define(final OperatorSession operator, final long expireTimeNs) {
        execute(operator, new DefineInstrument().instrument(id).priceRange(1, PRICES).quantityRange(1, 1));
        undo.add(new RemoveInstrument().instrument(id));
        execute(operator, new ChangeInstrumentRules().instrument(id).assets(id + 1, id));
        execute(operator, new DefineParticipant().participant(id));
        execute(operator, new DefineAccount().account(id).participant(id));
        execute(operator, new AdjustBalance().account(id).asset(id).deposit(FUNDS));
        undo.add(new AdjustBalance().account(id).asset(id).withdraw(FUNDS));
        for (int session = id; session < id + sessions; session++) {
            execute(operator, new DefineSession().newSession(session).participant(id).window(LoadSession.WINDOW));
            execute(operator, new ChangeSession().targetSession(session).account(id).cancelOnDisconnect());
        }
        execute(operator, new DefineKey().participant(id).name(KEY).proof(key.known()).expireTimeNs(expireTimeNs));
        undo.add(new RevokeKey().participant(id).name(KEY));
    }

    /** Removes the instrument, the balance and the key, as far as they were defined. */
    void remove(final Supplier<OperatorSession> logon) {
        if (!undo.isEmpty()) {
            try (OperatorSession operator = logon.get()) {
                while (!undo.isEmpty()) {
                    execute(operator, undo.remove());
                }
            }
        }
    }

    /** Starts to connect the sessions. A reject ends the benchmark, because it would measure less work. */
    List<ExchangeSession> open(final Supplier<ClientConfig> sites) {
        return IntStream.range(id, id + sessions).mapToObj(session -> new ExchangeSession(
            sites.get().participant(id).session(session).secret(key.own()), new Quotes(), reason -> {
                throw new EverbookException("the exchange rejected an order of the benchmark: " + reason);
            })).toList();
    }

    private void execute(final OperatorSession operator, final Command<?> command) {
        final Reason outcome = operator.send(command);
        if (outcome != Reason.NONE) {
            throw new EverbookException(command.getClass().getSimpleName() + " for the benchmark's id " + id
                + " was not executed: " + (outcome == Reason.AWAITS_APPROVAL
                ? "the benchmark cannot run while dual control applies to it" : OperatorSession.explain(outcome)));
        }
    }

    /** Enters bids and cancels the oldest. Trades would push the venue's real trades out of the bust window. */
    private final class Quotes implements Supplier<Command<?>> {
        private final NewOrder order = new NewOrder().instrument(id).side(Side.BUY).quantity(1);
        private final CancelOrder cancel = new CancelOrder().instrument(id);
        private long entered;
        private long cancelled;

        @Override
        public Command<?> get() {
            return entered - cancelled < LIVE_ORDERS
                ? order.clientOrderId(0, ++entered).limit(1 + entered % PRICES) : cancel.clientOrderId(0, ++cancelled);
        }
    }
}
