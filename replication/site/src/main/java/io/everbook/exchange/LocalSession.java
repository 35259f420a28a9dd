package io.everbook.exchange;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.Epoch;
import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.InDoubtException;
import io.everbook.api.JournalRecord;
import io.everbook.api.NotTakenException;
import io.everbook.api.TradingSession;
import io.everbook.api.internal.NamedFields;
import io.everbook.client.compact.CommandPacker;
import io.everbook.client.compact.CompactBatch;
import io.everbook.orders.OutcomeCollector;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.LogonDecoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Reason;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The commands of one session of the application on its own site. They are sent to the log only while that site leads,
 * and their outcomes are read from its journal.
 *
 * <p>A command that has no record yet is in doubt. Two kinds of record end that doubt, because the command cannot be
 * decided after them: any record of a later epoch, since a leader drops what was sent to an earlier one, and the
 * session's next logon, which follows or fences all that was sent before. Only then is the command sent again, under a
 * new number. An instance that no longer leads thus learns every outcome without logging on, which would fence the
 * active instance.
 *
 * <p>Used by the thread of the {@link SiteAgent}.
 */
final class LocalSession {
    /** The first wait for a response, after which the session logs on again. It doubles each time. */
    static final long FIRST_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final EventCursor events = new EventCursor();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final OutcomeCollector collector = new OutcomeCollector();
    private final Deque<PendingCommand> queued = new ArrayDeque<>();
    private final Deque<PendingCommand> sent = new ArrayDeque<>();
    private final int id;
    private final int participant;
    private final int partition;
    /** The binding on which the commands in {@link #sent} were sent. */
    private Binding binding;
    private boolean isLoggedOn;
    /** The newest logon, until its record has been read. Its send time distinguishes it from earlier ones. */
    private Binding logon;
    private long logonTimeNs;
    private long nextNumber;
    private long progressNs;
    private long waitNs = FIRST_WAIT_NS;

    /** A connection to the leader of an epoch. */
    record Binding(long epoch, long connection) {
    }

    /** The path to the log. */
    interface Link {
        Binding binding();

        CommandPacker packer();

        boolean send(DirectBuffer buffer, int offset, int length);

        /** Returns the time since the Unix epoch. */
        long timeNs();
    }

    LocalSession(final int id, final int participant, final int partition) {
        this.id = id;
        this.participant = participant;
        this.partition = partition;
    }

    int participant() {
        return participant;
    }

    void add(final PendingCommand command) {
        queued.add(command);
    }

    boolean isIdle() {
        return queued.isEmpty() && sent.isEmpty();
    }

    boolean hasUnsent() {
        return !queued.isEmpty();
    }

    /** Logs on if necessary, sends the queued commands, and returns the number of messages sent. */
    int send(final Link link, final long nowNs) {
        final boolean isOverdue = (logon != null || !sent.isEmpty()) && nowNs - progressNs > waitNs;
        if (isOverdue || !link.binding().equals(logon != null ? logon : isLoggedOn ? binding : null)) {
            waitNs = isOverdue ? 2 * waitNs : FIRST_WAIT_NS;
            return logOn(link, nowNs);
        }
        int count = 0;
        while (logon == null && !queued.isEmpty() && sendBatch(link, nowNs)) {
            count++;
        }
        return count;
    }

    private boolean sendBatch(final Link link, final long nowNs) {
        final CommandPacker batch = link.packer();
        final long timeNs = link.timeNs();
        batch.clear();
        for (final PendingCommand next : queued) {
            next.number = nextNumber + batch.count();
            final int length = next.command.numbered(next.number).encode(buffer, 0, partition, id, next.number, timeNs);
            if (!batch.add(buffer, 0, length)) {
                break;
            }
        }
        if (!link.send(batch.buffer(), batch.offset(), batch.length())) {
            return false;
        }
        progressNs = sent.isEmpty() ? nowNs : progressNs;
        for (int i = 0; i < batch.count(); i++, nextNumber++) {
            sent.add(queued.removeFirst());
        }
        return true;
    }

    private int logOn(final Link link, final long nowNs) {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + LogonEncoder.BLOCK_LENGTH;
        logonTimeNs = Math.max(logonTimeNs + 1, link.timeNs());
        buffer.setMemory(0, length, (byte) 0);
        final LogonEncoder encoder = new LogonEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        NamedFields.generation(encoder, Epoch.generation(link.binding().epoch()));
        // The responses are not read, so they should at least be short.
        encoder.header().sendTimeNs(logonTimeNs).session(id).partition(partition).reserved(CompactBatch.REQUEST);
        isLoggedOn = false;
        logon = link.send(buffer, 0, length) ? link.binding() : null;
        progressNs = nowNs;
        return logon == null ? 0 : 1;
    }

    /** Takes a record whose command names this session. */
    void onRecord(final JournalRecord record, final int template, final CommandHeaderDecoder header, final long nowNs) {
        if (template != LogonDecoder.TEMPLATE_ID) {
            if (!sent.isEmpty() && isOn(binding, record) && header.commandNumber() == sent.getFirst().number) {
                progressNs = logon == null ? nowNs : progressNs;
                onCommand(record);
            }
        } else if (isOn(logon, record) && header.sendTimeNs() == logonTimeNs) {
            onLogon(record);
        }
    }

    private static boolean isOn(final Binding binding, final JournalRecord record) {
        return binding != null && binding.epoch() == record.epoch() && binding.connection() == record.connection();
    }

    private void onCommand(final JournalRecord record) {
        boolean isRefused = false;
        for (events.wrap(record); events.next();) {
            if (events.header().session() == id || events.header().eventNumber() == 0) {
                isRefused |= events.templateId() == CommandRefusedDecoder.TEMPLATE_ID;
                dispatcher.dispatch(events.buffer(), events.offset(), collector);
            }
        }
        final CommandOutcome outcome = collector.take();
        isLoggedOn &= !isRefused;
        if (outcome.reason() != Reason.NOT_LOGGED_ON && outcome.reason() != Reason.SEQUENCE_GAP) {
            sent.removeFirst().complete(outcome, null);
        }
    }

    private void onLogon(final JournalRecord record) {
        final Binding requested = logon;
        logon = null;
        for (events.wrap(record); events.next();) {
            if (events.templateId() == LogonAcceptedDecoder.TEMPLATE_ID) {
                queueAgain();
                binding = requested;
                isLoggedOn = true;
                waitNs = FIRST_WAIT_NS;
                nextNumber = new LogonAcceptedDecoder()
                    .wrapAndApplyHeader(events.buffer(), events.offset(), messageHeader).lastCommandNumber() + 1;
            } else if (events.templateId() == CommandRefusedDecoder.TEMPLATE_ID) {
                refuse(new NotTakenException(TradingSession.CLOSED, "not accepted: the logon of session " + id
                    + " was refused with " + new CommandRefusedDecoder()
                    .wrapAndApplyHeader(events.buffer(), events.offset(), messageHeader).reason()));
            }
        }
    }

    /** Takes the first record of an epoch. */
    void onEpoch(final long epoch) {
        if (binding != null && binding.epoch() != epoch) {
            queueAgain();
        }
    }

    private void queueAgain() {
        sent.removeIf(PendingCommand::isComplete);
        while (!sent.isEmpty()) {
            queued.addFirst(sent.removeLast());
        }
    }

    /** Fails the commands that are not in doubt. */
    void refuse(final NotTakenException reason) {
        while (!queued.isEmpty()) {
            queued.removeFirst().complete(null, reason);
        }
    }

    /** Fails the selected commands. One that is in doubt keeps its place, so that its record is still recognised. */
    void giveUp(final Predicate<PendingCommand> isSelected, final long code, final String reason) {
        queued.removeIf(command -> {
            if (isSelected.test(command)) {
                command.complete(null, new NotTakenException(code, "not accepted: " + reason));
            }
            return command.isComplete();
        });
        sent.stream().filter(command -> !command.isComplete() && isSelected.test(command)).forEach(command ->
            command.complete(null, new InDoubtException("command " + command.number + " of session " + id
                + " was sent, but its outcome is unknown: " + reason, null)));
    }
}
