package io.everbook.testkit.replay;

import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.BookView;
import io.everbook.engine.Genesis;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.UncrossedDecoder;
import org.agrona.CloseHelper;

import java.nio.file.Path;

/** An embedded exchange with a journal, one instrument and one trader, which are defined by ordinary commands. */
final class ReplayExchange implements AutoCloseable {
    /** The one instrument. */
    static final int INSTRUMENT = 1;
    /** The first half of every client order id; the second is the sender's id, which may be 0. */
    static final long CLIENT_ORDER_ID_HIGH = 1;

    private static final int PARTICIPANT = 2;
    private static final int SESSION = 2;

    private final EmbeddedExchange exchange;
    private final ChangeInstrumentState change = new ChangeInstrumentState();
    private final TradingSession operator;
    private final TradingSession trader;
    private InstrumentState state;

    private ReplayExchange(
        final EmbeddedExchange exchange, final InstrumentState state, final EventListener operator,
        final EventListener trader) {
        this.exchange = exchange;
        this.state = state;
        this.operator = exchange.logon(Genesis.OPERATOR_SESSION, operator);
        this.trader = exchange.logon(SESSION, trader);
    }

    /**
     * Opens an exchange that has not been used before.
     *
     * @param directory an empty directory for the journal.
     * @param state the state that it begins in.
     * @param listener the listener of the trader's events, and of the operator's Uncrossed.
     * @return the exchange, ready for orders.
     */
    static ReplayExchange open(
        final Path directory, final long tick, final InstrumentState state, final EventListener listener) {
        final EmbeddedConfig config = EmbeddedConfig.builder().directory(directory).conclude();
        final EmbeddedExchange exchange = EmbeddedExchange.open(config);
        try {
            setUp(exchange, tick, state);
            return new ReplayExchange(exchange, state, new Operator(listener), listener);
        } catch (final RuntimeException e) {
            CloseHelper.quietClose(exchange);
            throw e;
        }
    }

    /** Sends one of the trader's commands and waits for its response; its events reach the listener meanwhile. */
    void send(final Command<?> command) {
        send(trader, command);
    }

    /** Moves the instrument to a state, through intermediate states if there is no direct transition. */
    void enter(final InstrumentState next) {
        for (final InstrumentState step : StatePath.between(state, next)) {
            send(operator, change.instrument(INSTRUMENT).state(step));
        }
        state = next;
    }

    BookView book() {
        return exchange.book(INSTRUMENT);
    }

    long restingOrders() {
        return restingOrders(Side.BUY) + restingOrders(Side.SELL);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(trader, operator, exchange);
    }

    private long restingOrders(final Side side) {
        final BookView book = book();
        long orders = 0;
        for (int level = 0; level < book.levels(side); level++) {
            orders += book.orders(side, level);
        }
        return orders;
    }

    private static void setUp(final EmbeddedExchange exchange, final long tick, final InstrumentState state) {
        try (TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, new Operator(null))) {
            send(operator, new DefineParticipant().participant(PARTICIPANT));
            send(operator, new DefineSession().newSession(SESSION).participant(PARTICIPANT));
            send(operator, new DefineInstrument().instrument(INSTRUMENT).tickSize(tick).state(state));
        }
    }

    private static void send(final TradingSession session, final Command<?> command) {
        for (long number = session.submit(command); number < 0; number = session.submit(command)) {
            if (number == TradingSession.CLOSED) {
                throw new EverbookException(Category.FATAL, "session " + session.session() + " is closed");
            }
            session.poll();
        }
        while (session.unanswered() > 0) {
            session.poll();
        }
    }

    private static final class Operator implements EventListener {
        private final EventListener listener;

        private Operator(final EventListener listener) {
            this.listener = listener;
        }

        @Override
        public void onUncrossed(final UncrossedDecoder event) {
            listener.onUncrossed(event);
        }

        @Override
        public void onCommandRejected(final CommandRejectedDecoder event) {
            throw new EverbookException(Category.FATAL, "the operator's command was rejected: " + event.reason()
                + "; replay into an empty directory");
        }
    }
}
