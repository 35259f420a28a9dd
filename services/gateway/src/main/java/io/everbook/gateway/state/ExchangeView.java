package io.everbook.gateway.state;

import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalRecord;
import io.everbook.api.Memos;
import io.everbook.api.internal.CustomerCommands;
import io.everbook.engine.BookView;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView;
import io.everbook.feed.PacketSink;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PerpetualsView;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.FillSettledDecoder;
import io.everbook.protocol.InstrumentRulesChangedDecoder;
import io.everbook.protocol.InstrumentStateChangedDecoder;
import io.everbook.protocol.InstrumentTermsChangedDecoder;
import io.everbook.protocol.LogOutParticipantDecoder;
import io.everbook.protocol.MatchingPausedDecoder;
import io.everbook.protocol.MatchingResumedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NameChangedDecoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * The gateway's view of the exchange's state. It applies each journal record and notifies its listeners of the effects.
 * The engine may start from a snapshot that is newer than the first record; up to that snapshot, orders and trades are
 * tracked from events alone. It is used only by the gateway's thread.
 */
public final class ExchangeView {
    private static final Memo NO_MEMO = new Memo();

    private final StateTable<SessionOrderCache, SessionOrderCache.State> orderCaches =
        new StateTable<>(this::newOrderCache, (session, orderCache) -> orderCache.save());
    private final List<ExchangeViewListener> listeners = new ArrayList<>();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final EventCursor cursor = new EventCursor();
    private final Executions executions = new Executions(this);
    private final CommandResultReader resultReader = new CommandResultReader(this);
    private final EventListener instruments = new Instruments();
    private final Map<Integer, SymbolName> names;
    private final SymbolStyle style;
    private final ParticipantGroup group;
    private final OrderExecutedDecoder executed = new OrderExecutedDecoder();
    private final IntHashSet paused = new IntHashSet();
    /** The instruments that cached orders may refer to. Listing another one needs no pass over the caches. */
    private final IntHashSet withOrders = new IntHashSet();
    private final List<StatePart<?>> parts = new ArrayList<>();
    private final Promotions promotions = new Promotions();
    private final Map<Integer, SessionOrderCache> salvagedCaches = new TreeMap<>();
    private final Markets markets;
    private MatchingEngine engine;
    private VenueView view;
    private ShadowEngine shadow;
    private Symbols symbols;
    private TrackedSessions tracked;
    private long firstSequence;
    private long firstTimeNs;
    private long firstExecutionId;
    private long sequence;
    private long chain;
    private State salvaged;
    private boolean isSettled;
    private boolean isApplying;
    private boolean keepsHistory = true;
    private boolean followsOrders = true;

    /** The unused sessions are pairs of an id and a last event number. Older checkpoints have null. */
    record State(
        long firstSequence, long firstExecutionId, long sequence, long chain, Set<Integer> paused,
        Map<Integer, SessionOrderCache.State> sessions, List<Market.State> markets, long firstTimeNs,
        long[] unusedSessions) {

        private State with(final Map<Integer, SessionOrderCache.State> all, final List<Market.State> allMarkets) {
            final Map<Integer, SessionOrderCache.State> used = new HashMap<>();
            final LongStream.Builder unused = LongStream.builder();
            all.forEach((session, saved) -> {
                if (saved.isUnused()) {
                    unused.add(session).add(saved.lastEvent());
                } else {
                    used.put(session, saved);
                }
            });
            return new State(firstSequence, firstExecutionId, sequence, chain, paused, used, allMarkets, firstTimeNs,
                unused.build().toArray());
        }
    }

    /** Creates a view that is empty until {@link #begin} is called. */
    public ExchangeView(final Map<Integer, SymbolName> names, final int partition) {
        this(names, partition, SymbolStyle.DEFAULT, ParticipantGroup.ALL);
    }

    /** Creates a view with a choice of how it lists symbols, and of whose orders it follows. */
    public ExchangeView(
        final Map<Integer, SymbolName> names, final int partition, final SymbolStyle style,
        final ParticipantGroup group) {
        this.group = group;
        this.names = names;
        this.style = style;
        markets = new Markets(partition, listeners);
        checkpointed(new StatePart<>("orders", State.class, this::capture, this::restore, this::salvage));
        checkpointed(new StatePart<>("promotions", Promotions.State.class, StatePart.atOnce(promotions::save),
            promotions::restore, promotions::salvage));
    }

    /**
     * Creates a view that keeps no market data or look-up by name, and a closed order only until the end of its
     * record. A bust of a closed order therefore describes that trade alone.
     */
    public static ExchangeView ofLiveOrders(final Map<Integer, SymbolName> names, final int partition) {
        final ExchangeView exchange = new ExchangeView(names, partition);
        exchange.keepsHistory = false;
        return exchange;
    }

    /**
     * Stops following orders, trades and levels, for a gateway that passes on only events and packets. Listeners then
     * get decisions only for commands that are not orders. Call it before {@link #begin}.
     */
    public void omitOrders() {
        followsOrders = false;
        markets.omitLevels();
    }

    /** Encodes the state of the channel ORDERS after the last record. */
    public void snapshotOrders(final PacketSink sink) {
        markets.snapshot(sink);
    }

    /** Whether this gateway keeps a session's orders and messages. */
    public boolean tracks(final int session) {
        return tracked.contains(session);
    }

    /** Adds a listener. Listeners are notified in the order in which they were added. */
    public void add(final ExchangeViewListener listener) {
        listeners.add(listener);
    }

    /** Starts with an engine that the view then owns. Records must start no later than directly after its sequence. */
    public void begin(final MatchingEngine own) {
        engine = own;
        view = own.venue();
        shadow = new ShadowEngine(own);
        tracked = new TrackedSessions(group, view);
        symbols = new Symbols(names, view, this::isPerpetual, style);
    }

    /** Registers state that is derived from records, so that checkpoints hold it. */
    public <T> void checkpointed(
        final String name, final Class<T> type, final Supplier<T> save, final Consumer<T> restore) {
        checkpointed(new StatePart<>(name, type, StatePart.atOnce(save), restore, state -> { }));
    }

    /** Registers state that can also be salvaged. */
    public void checkpointed(final StatePart<?> part) {
        parts.add(part);
    }

    /** Returns the registered parts of the state. */
    public List<StatePart<?>> parts() {
        return parts;
    }

    /** Whether the engine and all other state are at the same record. They are not after a record has failed. */
    public boolean canSave() {
        return isSettled && !isApplying && sequence == engine.sequence();
    }

    private Supplier<State> capture() {
        final State own = new State(
            firstSequence, firstExecutionId, sequence, chain, Set.copyOf(paused), null, null, firstTimeNs, null);
        final Supplier<Map<Integer, SessionOrderCache.State>> sessions = orderCaches.capture();
        final Supplier<Map<Integer, Market.State>> allMarkets = markets.capture();
        return () -> own.with(sessions.get(), List.copyOf(allMarkets.get().values()));
    }

    private void restore(final State state) {
        firstSequence = state.firstSequence();
        // An older checkpoint lacks this time.
        firstTimeNs = state.firstTimeNs() == 0 ? engine.timeNs() : state.firstTimeNs();
        firstExecutionId = state.firstExecutionId();
        sequence = state.sequence();
        chain = state.chain();
        paused.addAll(state.paused());
        state.sessions().forEach((session, saved) -> {
            if (tracked.contains(session)) {
                orderCache(session).restore(saved);
            }
        });
        final long[] unused = state.unusedSessions();
        for (int i = 0; unused != null && i < unused.length; i += 2) {
            orderCache((int) unused[i]).restoreUnused(unused[i + 1]);
        }
        // A symbol's setting may have been removed since the checkpoint.
        orderCaches.forEach((session, orderCache) -> orderCache.rename(id -> {
            withOrders.add(id);
            return symbols.of(id);
        }));
        isSettled = true;
        beginBooks();
        markets.restore(state.markets());
    }

    private void salvage(final State state) {
        salvaged = state;
        state.sessions().forEach((session, saved) ->
            salvagedCaches.computeIfAbsent(session, id -> new SessionOrderCache(0, true)).restore(saved));
    }

    /** Returns a saved symbol under its configured name. */
    public Symbol named(final Symbol saved) {
        return Symbols.named(saved, names.get(saved.id()));
    }

    /** Returns the generation of the last record. */
    public int generation() {
        return promotions.generation();
    }

    /** Returns the time of the last record. */
    public long timeNs() {
        return promotions.timeNs();
    }

    /** Returns the checksum of the last record. */
    public long chain() {
        return chain;
    }

    /** Returns the sessions that have had an event or have live orders, in ascending order. */
    public List<Integer> sessions() {
        return orderCaches.ids();
    }

    /** Called when the gateway has read the whole journal, and needs no salvaged state any more. */
    public void onCaughtUp() {
        settle();
        salvaged = null;
        salvagedCaches.clear();
        listeners.forEach(ExchangeViewListener::onCaughtUp);
    }

    /** Returns the id that customers see for an event of the current record. A lost record's ids are not reused. */
    public long executionId(final long engineId) {
        return promotions.idOffset() + engineId;
    }

    /** Whether all live orders are known at the current record. */
    public boolean isComplete() {
        return isSettled || knowsAll();
    }

    /** Returns the most recent unplanned promotions, the oldest first. */
    public List<LostRecords> losses() {
        return promotions.losses();
    }

    /** Applies the next record. */
    public void onRecord(final JournalRecord record) {
        isApplying = true;
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).beforeRecord(record);
        }
        final LostRecords loss =
            promotions.onRecord(record, engine.logicVersion(), salvagedCaches.values(), orderCaches);
        if (firstSequence == 0) {
            onFirstRecord(record);
        }
        sequence = record.sequence();
        chain = record.checksum();
        if (sequence > engine.sequence()) {
            settle();
            shadow.apply(record);
            if (keepsHistory) {
                markets.onRecord(record);
            }
        }
        if (loss != null) {
            listeners.forEach(listener -> listener.onLoss(loss));
        }
        if (followsOrders || !isOrderFlow(record)) {
            report(record);
        } else {
            for (int i = 0; i < listeners.size(); i++) {
                listeners.get(i).onRecord(record);
            }
        }
        isApplying = false;
    }

    /** Whether the record is one of the log's own, or has a command that customers send. */
    private static boolean isOrderFlow(final JournalRecord record) {
        return record.connection() == 0 || record.commandLength() >= MessageHeaderDecoder.ENCODED_LENGTH
            && CustomerCommands.includes(record.buffer().getChar(
                record.commandOffset() + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN));
    }

    private void report(final JournalRecord record) {
        final Decision decision = read(record);
        for (final Execution execution : decision.executions()) {
            withOrders.add(execution.order().symbol().id());
        }
        for (final ExchangeViewListener listener : listeners) {
            listener.onDecision(decision);
            listener.onRecord(record);
        }
        if (decision.result() != null && decision.result().template() == LogOutParticipantDecoder.TEMPLATE_ID
            && decision.result().reason() == Reason.NONE) {
            final int participant = new LogOutParticipantDecoder()
                .wrapAndApplyHeader(record.buffer(), record.commandOffset(), new MessageHeaderDecoder()).participant();
            listeners.forEach(listener -> listener.onLoggedOut(participant));
        }
        if (!keepsHistory) {
            forgetClosed(decision.executions());
            forgetClosed(decision.copies());
        }
    }

    private void forgetClosed(final List<Execution> changes) {
        for (final Execution each : changes) {
            if (!each.order().isLive()) {
                orderCache(each.order().session()).forgetClosed();
            }
        }
    }

    private void onFirstRecord(final JournalRecord record) {
        firstSequence = record.sequence();
        firstTimeNs = record.timeNs();
        firstExecutionId = executionId(record.firstExecutionId());
        if (salvaged != null && salvaged.sequence() < firstSequence) {
            markets.restore(salvaged.markets());
        }
    }

    private Decision read(final JournalRecord record) {
        final byte[] bytes = Memos.of(record);
        final Memo memo = bytes == null ? NO_MEMO : new Memo(bytes);
        executions.begin(record, memo);
        resultReader.begin(record, memo);
        long responseId = 0;
        long responseNumber = 0;
        for (cursor.wrap(record); cursor.next();) {
            if (cursor.header().eventNumber() == 0) {
                continue;
            }
            if (keepsHistory && followsOrders && cursor.templateId() == OrderExecutedDecoder.TEMPLATE_ID) {
                onExecuted(record.timeNs());
            }
            if (!tracked.contains(cursor.header().session()) || !followsOrders && !isResponse()) {
                readPublicPart();
            } else {
                dispatcher.dispatch(cursor.buffer(), cursor.offset(), executions);
                if (!concernsOnlyItsOrder(cursor.templateId())) {
                    dispatcher.dispatch(cursor.buffer(), cursor.offset(), resultReader);
                    dispatcher.dispatch(cursor.buffer(), cursor.offset(), instruments);
                }
                if (cursor.header().flags().terminal()) {
                    responseId = executionId(cursor.header().executionId());
                    responseNumber = cursor.header().eventNumber();
                }
                orderCache(cursor.header().session()).lastEvent(cursor.header().eventNumber());
            }
        }
        return executions.end(responseId == 0 ? null : resultReader.end(responseId, responseNumber - 1));
    }

    private boolean isResponse() {
        return cursor.header().flags().terminal();
    }

    /** A trade has the decimals with which its order was entered, as far as those are known. */
    private void onExecuted(final long timeNs) {
        executed.wrap(cursor.buffer(), cursor.offset() + MessageHeaderDecoder.ENCODED_LENGTH,
            OrderExecutedDecoder.BLOCK_LENGTH, OrderExecutedDecoder.SCHEMA_VERSION);
        if (Markets.counts(executed)) {
            final SessionOrderCache orderCache = orderCaches.find(executed.header().session());
            final Order order = orderCache == null ? null : orderCache.order(executed.orderId());
            markets.onTrade(executed, order == null ? symbols.of(executed.instrument()) : order.symbol(), timeNs);
        }
    }

    /** Takes from an event of another group's session what concerns everybody. */
    private void readPublicPart() {
        final int template = cursor.templateId();
        if (template == ExtensionEventDecoder.TEMPLATE_ID) {
            dispatcher.dispatch(cursor.buffer(), cursor.offset(), executions);
        } else if (template == MatchingResumedDecoder.TEMPLATE_ID) {
            dispatcher.dispatch(cursor.buffer(), cursor.offset(), resultReader);
        }
        if (!concernsOnlyItsOrder(template)) {
            dispatcher.dispatch(cursor.buffer(), cursor.offset(), instruments);
        }
    }

    private static boolean concernsOnlyItsOrder(final int event) {
        return event == OrderAcceptedDecoder.TEMPLATE_ID || event == OrderExecutedDecoder.TEMPLATE_ID
            || event == FillSettledDecoder.TEMPLATE_ID || event == OrderAmendedDecoder.TEMPLATE_ID;
    }

    /** Adopts the engine's initial state, once the records that precede it have been read. */
    public void settle() {
        if (!isSettled) {
            isSettled = true;
            beginBooks();
            if (followsOrders) {
                view.forEachOrder(this::takeOver);
            }
        }
    }

    private void beginBooks() {
        if (keepsHistory) {
            markets.begin(engine);
        }
    }

    private void takeOver(final VenueView.LiveOrder live) {
        if (!tracked.contains(live.session())) {
            return;
        }
        withOrders.add(live.instrument());
        final SessionOrderCache orderCache = orderCache(live.session());
        final Order known = orderCache.order(live.orderId());
        if (known == null || known.enteredNs() == 0) {
            final Order earlier = salvagedCaches.getOrDefault(live.session(), orderCache).order(live.orderId());
            orderCache.keep(
                SnapshotOrders.of(view, symbols.of(live.instrument()), live, earlier == null ? known : earlier));
        }
    }

    /** {@return the cached orders and trades of a session that exists in the engine} */
    public SessionOrderCache orderCache(final int session) {
        return orderCaches.of(session);
    }

    private SessionOrderCache newOrderCache(final int session) {
        return new SessionOrderCache(engine.participantOf(session), keepsHistory);
    }

    /** {@return the book and trades of an instrument} */
    public Market market(final Symbol symbol) {
        return markets.of(symbol.id());
    }

    /** {@return the best price of one side after the current record, or {@link OrderTerms#NONE}} */
    public long bestPrice(final Symbol symbol, final Side side) {
        final BookView book = isSettled ? engine.book(symbol.id()) : null;
        return book == null || book.levels(side) == 0 ? OrderTerms.NONE : book.price(side, 0);
    }

    /** {@return the participants whose orders and messages are complete here} */
    public ParticipantGroup group() {
        return group;
    }

    /** {@return the names of instruments} */
    public Symbols symbols() {
        return symbols;
    }

    /** {@return the engine, which the caller must not modify} */
    public MatchingEngine engine() {
        return engine;
    }

    /** {@return the engine's instruments, sessions and keys} */
    public VenueView view() {
        return view;
    }

    /** {@return the engine's positions and margins, or null if perpetuals are not active} */
    public PerpetualsView perpetuals() {
        return Perpetuals.view(engine.extensions().find(Perpetuals.ID));
    }

    /** Whether an instrument is a perpetual future. */
    public boolean isPerpetual(final int instrument) {
        return engine.extensions().ownerOf(instrument) == Perpetuals.ID && perpetuals() != null;
    }

    /** {@return the sequence of the last record} */
    public long sequence() {
        return sequence;
    }

    /** {@return the execution id of the first event that was read} */
    public long firstExecutionId() {
        return firstExecutionId;
    }

    /** Whether it has read the journal from its very first record. */
    public boolean knowsAll() {
        return firstSequence == 1;
    }

    /** {@return the latest possible time of a record that was not read, or 0 if all were} */
    public long unreadUntilNs() {
        return knowsAll() ? 0 : firstSequence == 0 ? engine.timeNs() : firstTimeNs;
    }

    /** Whether matching in an instrument continues in a later record. */
    public boolean isPaused(final int instrument) {
        return paused.contains(instrument);
    }

    private void refreshSymbols(final List<Integer> ids) {
        final Int2ObjectHashMap<Symbol> changed = new Int2ObjectHashMap<>();
        for (final int id : ids) {
            if (symbols.refresh(id) && symbols.of(id).isNamed()) {
                changed.put(id, symbols.of(id));
                listeners.forEach(listener -> listener.onSymbol(symbols.of(id)));
            }
        }
        if (changed.keySet().stream().anyMatch(withOrders::contains)) {
            orderCaches.forEach((session, orderCache) -> orderCache.rename(changed::get));
        }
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
            refreshSymbols(List.of(event.instrument()));
        }

        @Override
        public void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {
            refreshSymbols(List.of(event.instrument()));
        }

        @Override
        public void onNameChanged(final NameChangedDecoder event) {
            if (event.kind() == NameKind.INSTRUMENT) {
                refreshSymbols(List.of(event.id()));
            } else if (event.kind() == NameKind.ASSET) {
                refreshSymbols(symbols.using(event.id()));
            }
        }

        @Override
        public void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
            final Symbol symbol = symbols.of(event.instrument());
            listeners.forEach(listener -> listener.onState(symbol, event.state(), event.reason()));
        }
    }
}
