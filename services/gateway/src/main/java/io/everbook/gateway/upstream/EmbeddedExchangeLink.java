package io.everbook.gateway.upstream;

import io.everbook.api.Command;
import io.everbook.api.Durability;
import io.everbook.api.EverbookException;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineStart;
import io.everbook.embedded.SnapshotFile;
import io.everbook.engine.MatchingEngine;
import io.everbook.gateway.checkpoint.Recovery;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import org.agrona.CloseHelper;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The link to an exchange in the same process. The gateway's thread runs the exchange's duty cycle during each poll. A
 * record is read only after it has reached the exchange's configured durability.
 */
public final class EmbeddedExchangeLink extends ExchangeLink implements ExchangeViewListener {
    private static final int RECORDS_A_POLL = 2_048;

    private final Deque<Unsent> unsent = new ArrayDeque<>();
    private final Deque<Unread> unread = new ArrayDeque<>();
    private final RecordView record = new RecordView();
    private final ExchangeView view;
    private final EmbeddedExchange exchange;
    private final Consumer<String> messages;
    private final EmbeddedLogons logons;
    private final Agent agent;
    private final JournalReader journal;
    private boolean isCaughtUp;

    private record Unsent(Request request, BiConsumer<Request, String> back) {
    }

    /** A request without a ticket, and the sequence that decided it. */
    private record Unread(Request request, long sequence) {
    }

    /** Creates the link. The calling thread becomes the exchange's thread. */
    public EmbeddedExchangeLink(
        final ExchangeView view, final EmbeddedExchange exchange, final Consumer<String> messages) {
        super(new GatewayRemarks(view, exchange.config().engine().partition(), messages));
        this.view = view;
        this.messages = messages;
        this.exchange = exchange;
        logons = new EmbeddedLogons(view, exchange);
        agent = exchange.agent();
        journal = JournalReader.open(exchange.config().directory().resolve("journal"));
        try {
            view.add(this);
            agent.onStart();
        } catch (final RuntimeException ex) {
            journal.close();
            throw ex;
        }
    }

    @Override
    public void start(final Recovery recovery) {
        start(recovery, exchange.config(), journal, messages);
    }

    /** Starts an exchange view from a checkpoint, a snapshot or genesis, and moves the reader to its next record. */
    public static void start(
        final Recovery recovery, final EmbeddedConfig config, final JournalReader journal,
        final Consumer<String> messages) {
        final Path snapshots = config.directory().resolve("snapshots");
        final EngineStart start = new EngineStart(config.engine(), snapshots);
        while (recovery.sequence() > 0) {
            if (recovery.tryResume(seekAfter(journal, recovery.sequence(), recovery.chain()), start.config())) {
                return;
            }
        }
        final MatchingEngine late = lateEngine(recovery, start, snapshots, journal);
        recovery.begin(late == null ? start.earliest(journal) : late, start.config());
        start.passedOver().forEach(reason -> messages.accept("the gateway skips a snapshot: " + reason));
        if (journal.lastSequence() > 0) {
            journal.seek(Math.max(journal.firstSequence(), late == null ? 0 : late.sequence()));
        }
    }

    /** Returns the engine of the newest snapshot before which no record is needed, or null. */
    private static MatchingEngine lateEngine(
        final Recovery recovery, final EngineStart start, final Path snapshots, final JournalReader journal) {
        for (final Path file : SnapshotFile.list(snapshots)) {
            final long sequence = SnapshotFile.sequenceOf(file);
            if (sequence > journal.firstSequence() && sequence <= journal.lastSequence()) {
                journal.seek(sequence + 1);
                if (recovery.maySkipTo(sequence, journal.chain())) {
                    try {
                        return start.latest(journal, sequence);
                    } catch (final EverbookException damaged) {
                        // A newer snapshot may still be intact. The caller reports those that were skipped.
                        return null;
                    }
                }
            }
        }
        return null;
    }

    private static boolean seekAfter(final JournalReader journal, final long sequence, final long chain) {
        if (sequence + 1 < journal.firstSequence() || sequence > journal.lastSequence()) {
            return false;
        }
        journal.seek(sequence + 1);
        return journal.chain() == chain;
    }

    /** Reads the records of other submitters first, because they may have closed a session's connection. */
    @Override
    public int poll() {
        int work = guarded(agent::doWork) + read();
        work += remarks().isIdle() ? 0 : remarks().send(this::remark, System.nanoTime(), false);
        return work + (isAtEnd() && !unsent.isEmpty() ? submitAll() : 0) + read();
    }

    /** A request that has to wait for the records of earlier ones holds back its own session until the next poll. */
    private int submitAll() {
        final Map<Integer, Deque<Request>> inFlight = new HashMap<>();
        final IntHashSet heldSessions = new IntHashSet();
        final Deque<Unsent> held = new ArrayDeque<>();
        final int count = unsent.size();
        for (int i = 0; i < count; i++) {
            final Unsent next = unsent.removeFirst();
            final int session = next.request().session();
            if (heldSessions.contains(session)
                || guarded(() -> offer(next, inFlight.computeIfAbsent(session, id -> new ArrayDeque<>()))) == 0) {
                heldSessions.add(session);
                held.addFirst(next);
            }
        }
        held.forEach(unsent::addFirst);
        return count;
    }

    private boolean remark(final UnsafeBuffer command) {
        guarded(() -> {
            exchange.remark(command);
            return 1;
        });
        return true;
    }

    private int read() {
        guarded(() -> {
            // Otherwise no group is open, and a commit would make trading wait for the fsync of a safe mark.
            if (exchange.config().durability() == Durability.DISK) {
                exchange.commit();
            }
            return 0;
        });
        int count = 0;
        for (; count < RECORDS_A_POLL && !isAtEnd() && journal.next(record); count++) {
            view.onRecord(record);
            remarks().onRecord(record);
            if (!unread.isEmpty() && unread.getFirst().sequence() == record.sequence()) {
                unread.removeFirst().request().callback().onDecided(null);
            }
        }
        isCaughtUp |= isAtEnd();
        return count;
    }

    private boolean isAtEnd() {
        return journal.nextSequence() > exchange.sequence();
    }

    /** Logs exceptions from the application's listeners, and fails only if the exchange itself has stopped. */
    private int guarded(final Callable<Integer> step) {
        try {
            return step.call();
        } catch (final Exception ex) {
            if (ex instanceof AgentTerminationException || !exchange.isAlive()) {
                throw new EverbookException("the exchange has stopped: " + (ex.getCause() == null ? ex : ex.getCause()),
                    ex);
            }
            messages.accept("a listener threw an exception on the gateway's thread, which continues: " + ex);
            return 1;
        }
    }

    @Override
    public void onLoggedOut(final int participant) {
        logons.onLoggedOut(participant);
    }

    @Override
    public boolean isCaughtUp() {
        return isCaughtUp;
    }

    @Override
    void send(final Request request, final BiConsumer<Request, String> back) {
        if (request.callback().isContinuation()) {
            unsent.addFirst(new Unsent(request, back));
        } else {
            unsent.addLast(new Unsent(request, back));
        }
    }

    /** Returns 0 if the request has to wait, otherwise 1. */
    private int offer(final Unsent next, final Deque<Request> inFlight) {
        final Request request = next.request();
        String refusal = "the request was withdrawn";
        if (request.isWanted().getAsBoolean()) {
            final Command<?> command = request.checkedCommand(inFlight);
            if (command == null) {
                return 0;
            }
            inFlight.add(request);
            refusal = submit(request, command);
        }
        if (refusal != null) {
            next.back().accept(request, refusal);
        } else if (request.ticket() == Request.NO_TICKET) {
            unread.addLast(new Unread(request, exchange.sequence()));
        }
        return 1;
    }

    private String submit(final Request request, final Command<?> command) {
        TradingSession known = logons.find(request.session());
        long result = known == null ? TradingSession.CLOSED : known.submit(command);
        if (result == TradingSession.CLOSED) {
            try {
                known = logons.logOn(request.session());
            } catch (final EverbookException ex) {
                return ex.getMessage();
            }
            result = known.submit(command);
        }
        return result > 0 ? null : "the exchange is short of disk space, and accepts only cancellations";
    }

    @Override
    void decided(final Request request) {
    }

    @Override
    public void close() {
        CloseHelper.closeAll(journal, agent::onClose);
    }
}
