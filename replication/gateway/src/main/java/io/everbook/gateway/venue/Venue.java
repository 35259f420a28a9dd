package io.everbook.gateway.venue;

import io.everbook.api.ClientOrderId;
import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalRecord;
import io.everbook.api.Memos;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView;
import io.everbook.protocol.InstrumentStateChangedDecoder;
import io.everbook.protocol.InstrumentTermsChangedDecoder;
import io.everbook.protocol.LogOutParticipantDecoder;
import io.everbook.protocol.MatchingPausedDecoder;
import io.everbook.protocol.MatchingResumedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.Reason;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Takes every record, and tells its listeners what it means. The engine may begin with a snapshot that is newer than
 * the first record: until there, orders and trades are followed by their events alone.
 */
public final class Venue {
    private static final Memo NO_MEMO = new Memo();
    private static final int UNIQUE_IDS_SINCE = 7;
    private static final long IDS_PER_GENERATION = 100_000_000_000_000L;
    private static final int GENERATION_COUNT_SHIFT = 53;

    private final Int2ObjectHashMap<Seat> seats = new Int2ObjectHashMap<>();
    private final List<VenueListener> listeners = new ArrayList<>();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final EventCursor cursor = new EventCursor();
    private final Executions executions = new Executions(this);
    private final Answers answers = new Answers(this);
    private final EventListener instruments = new Instruments();
    private final Map<Integer, SymbolName> names;
    private final IntHashSet paused = new IntHashSet();
    private final List<StatePart<?>> parts = new ArrayList<>();
    private final List<LostRecords> losses = new ArrayList<>();
    private final Markets markets;
    private MatchingEngine engine;
    private VenueView view;
    private Replica replica;
    private Symbols symbols;
    private long firstSequence;
    private long firstExecutionId;
    private long sequence;
    private long idOffset;
    private boolean isSettled;

    /** Knows nothing before {@link #begin}. */
    public Venue(final Map<Integer, SymbolName> names, final int partition) {
        this.names = names;
        markets = new Markets(partition, listeners);
    }

    /** Listeners are told in the order in which they were added. */
    public void add(final VenueListener listener) {
        listeners.add(listener);
    }

    /** Begins with an engine of its own, at any sequence up to which, or from which on, records follow. */
    public void begin(final MatchingEngine own) {
        engine = own;
        view = own.venue();
        replica = new Replica(own);
        symbols = new Symbols(names, view);
    }

    /** Registers state that is derived from records, so that checkpoints hold it. */
    public <T> void checkpointed(
        final String name, final Class<T> type, final Supplier<T> save, final Consumer<T> restore) {
        parts.add(new StatePart<>(name, type, save, restore));
    }

    /** Returns the id that customers see for an event of the current record. A lost record's ids are not reused. */
    public long executionId(final long engineId) {
        return idOffset + engineId;
    }

    /** Whether all live orders are known at the current record. */
    public boolean isComplete() {
        return isSettled || knowsAll();
    }

    /** Returns the most recent unplanned promotions, the oldest first. */
    public List<LostRecords> losses() {
        return losses;
    }

    /** Takes the next record. */
    public void onRecord(final JournalRecord record) {
        if (firstSequence == 0) {
            firstSequence = record.sequence();
            firstExecutionId = record.firstExecutionId();
        }
        sequence = record.sequence();
        if (sequence > engine.sequence()) {
            settle();
            replica.apply(record);
            markets.onRecord(record);
        }
        idOffset = engine.logicVersion() < UNIQUE_IDS_SINCE ? 0
            : (record.epoch() >>> GENERATION_COUNT_SHIFT) * IDS_PER_GENERATION;
        final Decision decision = read(record);
        decision.executions().forEach(execution -> markets.onExecution(execution, record.timeNs()));
        for (final VenueListener listener : listeners) {
            listener.onDecision(decision);
            listener.onRecord(record);
        }
        if (decision.answer() != null && decision.answer().template() == LogOutParticipantDecoder.TEMPLATE_ID
            && decision.answer().reason() == Reason.NONE) {
            final int participant = new LogOutParticipantDecoder()
                .wrapAndApplyHeader(record.buffer(), record.commandOffset(), new MessageHeaderDecoder()).participant();
            listeners.forEach(listener -> listener.onLoggedOut(participant));
        }
    }

    private Decision read(final JournalRecord record) {
        final byte[] bytes = Memos.of(record);
        final Memo memo = bytes == null ? NO_MEMO : new Memo(bytes);
        executions.begin(memo);
        answers.begin(record, memo);
        long answeredBy = 0;
        long answerNumber = 0;
        for (cursor.wrap(record); cursor.next();) {
            if (cursor.header().eventNumber() != 0) {
                dispatcher.dispatch(cursor.buffer(), cursor.offset(), executions);
                dispatcher.dispatch(cursor.buffer(), cursor.offset(), answers);
                dispatcher.dispatch(cursor.buffer(), cursor.offset(), instruments);
                if (cursor.header().flags().terminal()) {
                    answeredBy = executionId(cursor.header().executionId());
                    answerNumber = cursor.header().eventNumber();
                }
                seat(cursor.header().session()).lastEvent(cursor.header().eventNumber());
            }
        }
        return new Decision(record.sequence(), record.timeNs(), executions.end(),
            answeredBy == 0 ? null : answers.end(answeredBy, answerNumber - 1));
    }

    /** Takes over what the engine began with, once the records before it are read. */
    public void settle() {
        if (!isSettled) {
            isSettled = true;
            markets.beginBehind(engine.sequence(), view.instruments());
            view.forEachOrder(this::takeOver);
        }
    }

    private void takeOver(final VenueView.LiveOrder live) {
        markets.begunWith(live);
        final Seat seat = seat(live.session());
        if (seat.order(live.orderId()) == null) {
            final Symbol symbol = symbols.of(live.instrument());
            final long executed = live.quantity() - live.leaves();
            seat.keep(new Order(live.orderId(), live.session(), symbol, new OrderTerms(
                ClientOrderId.text(new UUID(live.clientIdHigh(), live.clientIdLow())), live.side(), live.type(),
                live.timeInForce(), false, live.price(), live.stopPrice(), OrderTerms.NONE, live.quantity(), 0),
                live.leaves(), executed, symbol.notional(live.price() == OrderTerms.NONE ? 0 : live.price(), executed),
                live.stopPrice() == OrderTerms.NONE, null, 0, 0));
        }
    }

    /** {@return the state of a session that the engine has} */
    public Seat seat(final int session) {
        Seat seat = seats.get(session);
        if (seat == null) {
            seat = new Seat(engine.participantOf(session));
            seats.put(session, seat);
        }
        return seat;
    }

    /** {@return book and trades of an instrument} */
    public Market market(final Symbol symbol) {
        return markets.of(symbol.id());
    }

    /** {@return the names of instruments} */
    public Symbols symbols() {
        return symbols;
    }

    /** {@return the engine, to be read alone} */
    public MatchingEngine engine() {
        return engine;
    }

    /** {@return its instruments, sessions and keys} */
    public VenueView view() {
        return view;
    }

    /** {@return that of the last record} */
    public long sequence() {
        return sequence;
    }

    /** {@return that of the first event that it has read} */
    public long firstExecutionId() {
        return firstExecutionId;
    }

    /** Whether it has read the journal from its very first record. */
    public boolean knowsAll() {
        return firstSequence == 1;
    }

    /** Whether matching in an instrument continues in a later record. */
    public boolean isPaused(final int instrument) {
        return paused.contains(instrument);
    }

    private final class Instruments implements EventListener {
        @Override
        public void onMatchingPaused(final MatchingPausedDecoder event) {
            paused.add(event.instrument());
        }

        @Override
        public void onMatchingResumed(final MatchingResumedDecoder event) {
            paused.remove(event.instrument());
        }

        @Override
        public void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
            symbols.forget(event.instrument());
        }

        @Override
        public void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
            final Symbol symbol = symbols.of(event.instrument());
            listeners.forEach(listener -> listener.onState(symbol, event.state(), event.reason()));
        }
    }
}
