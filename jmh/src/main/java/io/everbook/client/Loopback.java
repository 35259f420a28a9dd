package io.everbook.client;

import io.everbook.api.CommandBatchReader;
import io.everbook.client.link.ClusterLink;
import io.everbook.client.link.InquiryLink;
import io.everbook.protocol.EventHeaderEncoder;
import io.everbook.protocol.LogonAcceptedEncoder;
import io.everbook.protocol.LogonDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderAcceptedEncoder;
import io.everbook.protocol.TestRequestDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * Replaces the cluster in the client benchmark. It acknowledges each command on the calling thread, so that only the
 * client's work is measured.
 */
final class Loopback implements ClusterLink, InquiryLink {
    static final int SESSION = 2;
    static final int WINDOW = 64;

    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;

    private final CommandBatchReader commands = new CommandBatchReader();
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final LogonAcceptedEncoder logonAccepted = new LogonAcceptedEncoder();
    private final OrderAcceptedEncoder orderAccepted = new OrderAcceptedEncoder();
    private final UnsafeBuffer answer = new UnsafeBuffer(ByteBuffer.allocateDirect(512));
    private boolean wanted;
    private boolean connected;
    private boolean logsOn;
    private long taken;
    private long answered;
    private long sequence;

    @Override
    public void connect() {
        wanted = true;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        commands.wrap(buffer, offset, length);
        while (commands.next()) {
            messageHeader.wrap(buffer, commands.offset());
            switch (messageHeader.templateId()) {
                case LogonDecoder.TEMPLATE_ID -> logsOn = true;
                case TestRequestDecoder.TEMPLATE_ID -> { }
                default -> taken++;
            }
        }
        return 1;
    }

    @Override
    public int poll(final ClusterLink.Listener listener) {
        if (wanted) {
            wanted = false;
            connected = true;
            listener.onConnected(1, 0, 0);
        }
        if (logsOn) {
            logsOn = false;
            listener.onMessage(answer, 0, acceptLogon());
        }
        final long before = answered;
        while (answered < taken) {
            listener.onMessage(answer, 0, acceptOrder());
        }
        return (int) (answered - before);
    }

    private int acceptLogon() {
        header(logonAccepted.wrapAndApplyHeader(answer, 0, headerEncoder).header(), 0, 0);
        logonAccepted.connection(1).epoch(1L << 48).lastCommandNumber(answered).lastEventNumber(answered)
            .lastEventSequence(answered == 0 ? 0 : sequence - 1).participant(1).window(WINDOW);
        return HEADER_LENGTH + LogonAcceptedEncoder.BLOCK_LENGTH;
    }

    private int acceptOrder() {
        final long previous = answered == 0 ? 0 : sequence;
        answered++;
        header(orderAccepted.wrapAndApplyHeader(answer, 0, headerEncoder).header(), answered, previous);
        orderAccepted.commandNumber(answered).orderId(answered).quantity(1);
        return HEADER_LENGTH + OrderAcceptedEncoder.BLOCK_LENGTH;
    }

    private void header(final EventHeaderEncoder header, final long eventNumber, final long previousSequence) {
        sequence++;
        header.sequence(sequence).session(SESSION).partition(1).eventNumber(eventNumber).executionId(eventNumber)
            .previousSequence(previousSequence);
        header.flags().clear().terminal(eventNumber > 0).lastOfRecord(true);
    }

    @Override
    public void keepAlive() {
        // The loopback has no timeout.
    }

    @Override
    public boolean hasLeader() {
        return connected;
    }

    @Override
    public void disconnect() {
        connected = false;
    }

    @Override
    public int sites() {
        return 1;
    }

    @Override
    public int member(final int site) {
        return site;
    }

    @Override
    public boolean send(final int site, final DirectBuffer buffer, final int offset, final int length) {
        throw new IllegalStateException("the loopback never drops events");
    }

    @Override
    public byte[] responseChannel() {
        return null;
    }

    @Override
    public int responseStream() {
        return 0;
    }

    @Override
    public int poll(final InquiryLink.Listener listener) {
        return 0;
    }

    @Override
    public void close() {
        disconnect();
    }
}
