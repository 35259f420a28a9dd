package io.everbook.testkit.bench.cluster;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventCursor;
import io.everbook.api.EverbookException;
import io.everbook.api.SetFees;
import io.everbook.client.ClientConfig;
import io.everbook.client.JournalClient;
import io.everbook.client.JournalListener;
import io.everbook.client.compact.CommandPacker;
import io.everbook.journal.RecordView;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.testkit.bench.support.Script;
import io.everbook.testkit.flow.FlowInstruments;
import io.everbook.testkit.flow.GeneratedFlow;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Sends the generated flow of 1,000 customers, who have spot balances and pay fees. As in a gateway, their sessions
 * share one connection, and the journal's records are the responses. Not thread-safe.
 */
final class SpotCustomers implements LoadSession, JournalListener {
    static final int COUNT = 1_000;
    static final int IN_FLIGHT = 2_048;

    /** A customer's participant, session and account have one id, and so have an instrument and its base asset. */
    private static final int FIRST_ID = 1_001;
    private static final int QUOTE_ASSET = 100;
    private static final long FUNDS = 1_000_000_000_000L;

    private final List<GeneratedFlow> flows = IntStream.range(0, COUNT).mapToObj(Script::flow).toList();
    private final long[] commandNumbers = new long[COUNT];
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final CommandPacker batch = new CommandPacker(Script.PARTITION, () -> true);
    private final RecordView record = new RecordView();
    private final EventCursor events = new EventCursor();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandHeaderDecoder command = new CommandHeaderDecoder();
    private final JournalClient client;
    private int unsentLength;
    private int connections;
    private int logonsSent;
    private int logonsAccepted;
    private long submitted;
    private long answered;
    private long sequence;

    /** Starts to connect with a gateway's key. The client stores the sites' snapshot in the file. */
    SpotCustomers(final ClientConfig config, final Path snapshot) {
        client = new JournalClient(config, snapshot, this);
    }

    /** Returns the commands that must follow {@link Script#definitions()}. */
    static List<Command<?>> definitions() {
        final List<Command<?>> commands = new ArrayList<>(List.of(new SetFees().rates(1_000, 2_000)));
        instruments().forEach(id -> commands.add(new ChangeInstrumentRules().instrument(id).assets(id, QUOTE_ASSET)));
        IntStream.range(FIRST_ID, FIRST_ID + COUNT).forEach(id -> {
            commands.add(new DefineParticipant().participant(id));
            commands.add(new DefineSession().newSession(id).participant(id));
            commands.add(new DefineAccount().account(id).participant(id));
            commands.add(new ChangeSession().targetSession(id).account(id));
            IntStream.concat(instruments(), IntStream.of(QUOTE_ASSET))
                .forEach(asset -> commands.add(new AdjustBalance().account(id).asset(asset).deposit(FUNDS)));
        });
        return commands;
    }

    /** Returns the settings that name the instruments for gateways and history writers. */
    static String symbols() {
        return instruments().mapToObj(id -> "symbol." + id + "=COIN" + id + "/USDT,2,3")
            .collect(Collectors.joining("\n"));
    }

    /** Returns a tenth of the participants, as a setting of a gateway. */
    static String firstTenth() {
        return FIRST_ID + "-" + (FIRST_ID + COUNT / 10 - 1);
    }

    private static IntStream instruments() {
        return IntStream.range(0, FlowInstruments.GENERATED).map(i -> FlowInstruments.GENERATED_FIRST + i);
    }

    /** The sequence of the last record. */
    long sequence() {
        return sequence;
    }

    /** The bytes that the leader has sent for each record. */
    long bytesPerRecord() {
        return client.liveBytes() / sequence;
    }

    /** The number of times that the sessions had to log on. */
    int connections() {
        return connections;
    }

    @Override
    public int window() {
        return IN_FLIGHT;
    }

    @Override
    public boolean isReady() {
        return logonsAccepted == COUNT;
    }

    @Override
    public boolean submit() {
        if (!isReady()) {
            return false;
        }
        if (unsentLength == 0) {
            final int index = (int) (submitted % COUNT);
            unsentLength = flows.get(index).next()
                .encode(message, 0, Script.PARTITION, FIRST_ID + index, ++commandNumbers[index], 0);
        }
        if (!add(unsentLength)) {
            return false;
        }
        unsentLength = 0;
        submitted++;
        return true;
    }

    @Override
    public int poll() {
        while (logonsSent < COUNT && client.isLevel() && addLogon(FIRST_ID + logonsSent)) {
            logonsSent++;
        }
        return (flush() ? 1 : 0) + client.poll();
    }

    /** The send time distinguishes the logon from those of earlier connections. */
    private boolean addLogon(final int session) {
        message.setMemory(0, message.capacity(), (byte) 0);
        new LogonEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .header().sendTimeNs(connections).session(session).partition(Script.PARTITION);
        return add(MessageHeaderEncoder.ENCODED_LENGTH + LogonEncoder.BLOCK_LENGTH);
    }

    private boolean add(final int length) {
        return batch.add(message, 0, length) || flush() && batch.add(message, 0, length);
    }

    private boolean flush() {
        if (batch.count() == 0 || !client.offer(batch.buffer(), batch.offset(), batch.length())) {
            return false;
        }
        batch.clear();
        return true;
    }

    @Override
    public long answered() {
        return answered;
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length) {
        record.wrap(buffer, offset, length);
        sequence = record.sequence();
        command.wrap(record.buffer(), record.commandOffset() + MessageHeaderDecoder.ENCODED_LENGTH);
        if (command.session() < FIRST_ID) {
            return;
        }
        answered += isReady() ? 1 : 0;
        for (events.wrap(record); events.next();) {
            if (events.templateId() == LogonAcceptedDecoder.TEMPLATE_ID && command.sendTimeNs() == connections) {
                commandNumbers[command.session() - FIRST_ID] = new LogonAcceptedDecoder()
                    .wrapAndApplyHeader(events.buffer(), events.offset(), header).lastCommandNumber();
                logonsAccepted++;
            } else if (events.templateId() == CommandRefusedDecoder.TEMPLATE_ID && isReady()) {
                final CommandRefusedDecoder refusal =
                    new CommandRefusedDecoder().wrapAndApplyHeader(events.buffer(), events.offset(), header);
                throw new EverbookException("session " + command.session() + " was refused: " + refusal.reason());
            }
        }
    }

    /** Gives up the commands in flight, because the flow does not depend on their outcomes. */
    @Override
    public void onLeader() {
        connections++;
        logonsSent = 0;
        logonsAccepted = 0;
        unsentLength = 0;
        answered = submitted;
        batch.clear();
    }

    @Override
    public void onBeginning(final Path snapshot) {
    }

    @Override
    public void onTrouble(final String reason) {
    }

    @Override
    public void close() {
        client.close();
    }
}
