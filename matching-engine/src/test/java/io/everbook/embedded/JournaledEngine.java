package io.everbook.embedded;

import io.everbook.api.Command;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.ConnectionOpenedEncoder;
import io.everbook.protocol.InstrumentRecordDecoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderStateDecoder;
import io.everbook.protocol.SpecialOrderStateDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An engine and its journal, whose books can be seen order by order as a snapshot of the engine has them.
 */
public final class JournaledEngine implements AutoCloseable {
    private static final long NONE = Long.MIN_VALUE;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder message = new MessageHeaderEncoder();
    private final long[] numbers = new long[14];
    private final MatchingEngine engine;
    private final JournalWriter writer;
    private final CommandPipeline pipeline;
    private long timeNs = 1_700_000_000_000_000_000L;

    /**
     * Creates it with the sessions and instruments of {@link OrderFlow}.
     *
     * @param directory for the journal.
     */
    public JournaledEngine(final Path directory) {
        this(directory, EngineConfig.builder());
    }

    /**
     * Creates it with other settings, on the newest rules.
     *
     * @param directory of the journal.
     * @param settings  of the engine.
     */
    public JournaledEngine(final Path directory, final EngineConfig.Builder settings) {
        engine = MatchingEngine.create(settings.logicVersion(MatchingEngine.LOGIC_VERSION).conclude());
        writer = JournalWriter.open(JournalConfig.builder().directory(directory).blockSize(1 << 22).conclude());
        pipeline = new CommandPipeline(engine, 0, writer, StopPoints.NONE);
        logon(Genesis.OPERATOR_SESSION, Genesis.OPERATOR_PARTICIPANT);
        OrderFlow.definitions().forEach(definition -> submit(Genesis.OPERATOR_SESSION, definition));
        logon(11, 2);
        logon(12, 2);
        logon(13, 3);
    }

    private void logon(final int session, final int participant) {
        new ConnectionOpenedEncoder().wrapAndApplyHeader(buffer, 0, message).connection(session)
            .participant(participant).pad1(0);
        process(0, ConnectionOpenedEncoder.BLOCK_LENGTH, 0);
        new LogonEncoder().wrapAndApplyHeader(buffer, 0, message);
        process(session, LogonEncoder.BLOCK_LENGTH, session);
    }

    private void process(final long connection, final int blockLength, final int session) {
        new CommandHeaderEncoder().wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH).sendTimeNs(0).commandNumber(0)
            .session(session).partition(1).reserved(0).instrument(0).reserved2(0).validUntilNs(0);
        pipeline.process(timeNs, 0, connection, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + blockLength);
    }

    /**
     * Has the engine decide a session's next command.
     *
     * @param session that sends it.
     * @param command to be decided.
     */
    public void submit(final int session, final Command<?> command) {
        final int length = command.encode(buffer, 0, 1, session, ++numbers[session], timeNs);
        pipeline.process(timeNs, 0, session, buffer, 0, length);
    }

    /**
     * Lets the clock go on.
     *
     * @param ns how far.
     */
    public void passTime(final long ns) {
        timeNs += ns;
    }

    /**
     * Where the journal is.
     *
     * @return its directory.
     */
    public Path journal() {
        return writer.directory();
    }

    /**
     * Reads the journal.
     *
     * @return a reader, the caller's to close.
     */
    public JournalReader reader() {
        return JournalReader.open(writer.directory());
    }

    /**
     * The newest record.
     *
     * @return its sequence.
     */
    public long sequence() {
        return engine.sequence();
    }

    /**
     * What shows of an instrument's orders.
     *
     * @param instrument its id.
     * @return bids then offers, best first and oldest first within a price.
     */
    public List<String> shown(final int instrument) {
        final Shown shown = new Shown(instrument);
        engine.writeSnapshot(shown::record);
        shown.add();
        return shown.lines;
    }

    @Override
    public void close() {
        pipeline.close();
        writer.close();
    }

    /** Reads a snapshot's records. */
    private static final class Shown {
        private final List<String> lines = new ArrayList<>();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final OrderStateDecoder order = new OrderStateDecoder();
        private final SpecialOrderStateDecoder special = new SpecialOrderStateDecoder();
        private final int instrument;
        private int resting;
        private String last;
        private long quantity;

        private Shown(final int instrument) {
            this.instrument = instrument;
        }

        private void record(final DirectBuffer record, final int offset, final int length) {
            switch (header.wrap(record, offset).templateId()) {
                case InstrumentRecordDecoder.TEMPLATE_ID -> {
                    add();
                    final InstrumentRecordDecoder of =
                        new InstrumentRecordDecoder().wrapAndApplyHeader(record, offset, header);
                    resting = of.instrument() == instrument ? of.bids() + of.asks() : 0;
                }
                case OrderStateDecoder.TEMPLATE_ID -> {
                    add();
                    if (resting-- > 0) {
                        order.wrapAndApplyHeader(record, offset, header);
                        last = order.orderId() + " at " + order.price() + ' ';
                        quantity = order.leavesQuantity();
                    }
                }
                case SpecialOrderStateDecoder.TEMPLATE_ID -> {
                    special.wrapAndApplyHeader(record, offset, header);
                    quantity = special.displayQuantity() == NONE ? quantity
                        : special.displayQuantity() == 0 ? 0 : special.tip();
                }
                default -> {
                }
            }
        }

        private void add() {
            if (last != null && quantity > 0) {
                lines.add(last + quantity);
            }
            last = null;
        }
    }
}
