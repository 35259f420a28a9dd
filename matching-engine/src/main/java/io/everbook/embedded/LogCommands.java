package io.everbook.embedded;

import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.CloseReason;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.ConnectionClosedEncoder;
import io.everbook.protocol.ConnectionOpenedEncoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MarkSafeEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteReportEncoder;
import io.everbook.protocol.TermStartedEncoder;
import io.everbook.protocol.TimeAdvancedEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the commands that the engine's host generates, such as opened and closed connections and logons. Each method
 * overwrites the buffer from offset 0. This class is not thread-safe and does not allocate.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use {@link EmbeddedExchange}
 * instead.
 *
 * @hidden
 */
public final class LogCommands {
    private final UnsafeBuffer buffer;
    private final int partition;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ConnectionOpenedEncoder opened = new ConnectionOpenedEncoder();
    private final ConnectionClosedEncoder closed = new ConnectionClosedEncoder();
    private final TermStartedEncoder termStarted = new TermStartedEncoder();
    private final LogonEncoder logon = new LogonEncoder();
    private final TimeAdvancedEncoder timeAdvanced = new TimeAdvancedEncoder();
    private final MarkSafeEncoder mark = new MarkSafeEncoder();

    /**
     * Creates an encoder.
     *
     * @param buffer the buffer for the commands, of at least 256 bytes.
     * @param partition the partition id.
     */
    public LogCommands(final UnsafeBuffer buffer, final int partition) {
        this.buffer = buffer;
        this.partition = partition;
    }

    /** {@return the buffer that holds the last command} */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /**
     * Encodes that a connection was opened.
     *
     * @param connection the connection id.
     * @param participant the authenticated participant.
     * @return the length in bytes.
     */
    public int opened(final long connection, final int participant) {
        return opened(connection, participant, 0);
    }

    /**
     * Encodes that a connection was opened with a key.
     *
     * @param connection the connection id.
     * @param participant the authenticated participant.
     * @param key the id of a key defined in the log, or 0 for credentials from the configuration.
     * @return the length in bytes.
     */
    public int opened(final long connection, final int participant, final int key) {
        clear(ConnectionOpenedEncoder.BLOCK_LENGTH);
        opened.wrapAndApplyHeader(buffer, 0, messageHeader).connection(connection).participant(participant);
        NamedFields.key(opened, key);
        return complete(opened.header(), ConnectionOpenedEncoder.BLOCK_LENGTH);
    }

    /**
     * Encodes that a connection was closed.
     *
     * @param connection the connection id.
     * @param reason why it was closed.
     * @return the length in bytes.
     */
    public int closed(final long connection, final CloseReason reason) {
        clear(ConnectionClosedEncoder.BLOCK_LENGTH);
        closed.wrapAndApplyHeader(buffer, 0, messageHeader).connection(connection).reason(reason);
        return complete(closed.header(), ConnectionClosedEncoder.BLOCK_LENGTH);
    }

    /**
     * Encodes the start of a leadership term.
     *
     * @param epoch the new epoch.
     * @param leader the leader's member id.
     * @return the length in bytes.
     */
    public int termStarted(final long epoch, final int leader) {
        clear(TermStartedEncoder.BLOCK_LENGTH);
        termStarted.wrapAndApplyHeader(buffer, 0, messageHeader).epoch(epoch).leader(leader);
        return complete(termStarted.header(), TermStartedEncoder.BLOCK_LENGTH);
    }

    /**
     * Encodes a logon, which binds a session to the connection that delivers the command.
     *
     * @param session the session id.
     * @return the length in bytes.
     */
    public int logon(final int session) {
        clear(LogonEncoder.BLOCK_LENGTH);
        logon.wrapAndApplyHeader(buffer, 0, messageHeader).header().session(session);
        return complete(logon.header(), LogonEncoder.BLOCK_LENGTH);
    }

    /**
     * Encodes a command that only advances engine time, so that due work is performed.
     *
     * @return the length in bytes.
     */
    public int timeAdvanced() {
        clear(TimeAdvancedEncoder.BLOCK_LENGTH);
        timeAdvanced.wrapAndApplyHeader(buffer, 0, messageHeader);
        return complete(timeAdvanced.header(), TimeAdvancedEncoder.BLOCK_LENGTH);
    }

    /** Encodes that the records up to a sequence are safe. */
    int markSafe(final int generation, final long sequence, final int standby) {
        clear(MarkSafeEncoder.BLOCK_LENGTH);
        mark.wrapAndApplyHeader(buffer, 0, messageHeader).generation(generation).sequence(sequence).standby(standby);
        return complete(mark.header(), MarkSafeEncoder.BLOCK_LENGTH);
    }

    /** Encodes the report of an exchange that has a single site, with the hash of one policy or 0. */
    int onlySite(final int maxLogicVersion, final int policy) {
        clear(SiteReportEncoder.BLOCK_LENGTH);
        final SiteReportEncoder report = new SiteReportEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        NamedFields.policyHash(report, policy);
        return complete(report.members(1).maxLogicVersion(maxLogicVersion).header(), SiteReportEncoder.BLOCK_LENGTH);
    }

    private void clear(final int blockLength) {
        buffer.setMemory(0, MessageHeaderEncoder.ENCODED_LENGTH + blockLength, (byte) 0);
    }

    private int complete(final CommandHeaderEncoder header, final int blockLength) {
        header.partition(partition);
        return MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
    }
}
