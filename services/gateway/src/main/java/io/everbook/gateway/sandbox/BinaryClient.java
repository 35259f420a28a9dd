package io.everbook.gateway.sandbox;

import io.everbook.api.Command;
import io.everbook.protocol.CustomerLogonEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** A blocking client of a binary port, for benchmarks and tests. One thread may read while another writes. */
public final class BinaryClient extends SocketClient {
    private static final int HEADER = Short.BYTES + 1;

    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[HEADER + Command.MAX_ENCODED_LENGTH]);
    private long heartbeatNs = System.nanoTime();

    /** A SoupBinTCP packet. */
    public record Packet(char type, UnsafeBuffer payload) {
        /** {@return the payload as text} */
        public String text() {
            return payload.getStringWithoutLengthAscii(0, payload.capacity());
        }

        /** {@return the template of the message in the payload} */
        public int templateId() {
            return new MessageHeaderDecoder().wrap(payload, 0).templateId();
        }
    }

    /** Uses a connected socket. */
    public BinaryClient(final Socket socket) {
        super(socket);
    }

    /** Encodes a CustomerLogon with the sandbox's key name. */
    public static byte[] logon(
        final int session, final Signer signer, final int generation, final int cancelOnDisconnectMs) {
        final long timeNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        final byte[] message = new byte[MessageHeaderEncoder.ENCODED_LENGTH + CustomerLogonEncoder.BLOCK_LENGTH];
        new CustomerLogonEncoder().wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderEncoder())
            .timeNs(timeNs).session(session).generation(generation).cancelOnDisconnectMs(cancelOnDisconnectMs)
            .keyName(SandboxMarket.KEY).signature(signer.sign("binary " + session + " " + timeNs));
        return message;
    }

    /** Sends a Login Request. */
    public BinaryClient login(final String name, final long number) {
        return send('L', String.format(Locale.ROOT, "%16s%10s%20d", "", name, number).getBytes(US_ASCII));
    }

    /** Sends a packet. */
    public BinaryClient send(final char type, final byte[] payload) {
        write(ByteBuffer.allocate(HEADER + payload.length)
            .putShort((short) (1 + payload.length)).put((byte) type).put(payload).array(), true);
        return this;
    }

    /** Sends a command, and flushes it if asked to. */
    public void send(final Command<?> command, final boolean flushes) {
        final int length = command.encode(packet, HEADER, 0, 0, 0, 0);
        packet.putShort(0, (short) (1 + length), ByteOrder.BIG_ENDIAN);
        packet.putByte(Short.BYTES, (byte) 'U');
        write(Arrays.copyOf(packet.byteArray(), HEADER + length), flushes);
    }

    /** Sends a heartbeat if the last one was a second ago. */
    public void keepAlive() {
        if (System.nanoTime() - heartbeatNs >= TimeUnit.SECONDS.toNanos(1)) {
            heartbeatNs = System.nanoTime();
            send('R', new byte[0]);
        }
    }

    /** Returns the next packet that is not a heartbeat. */
    public Packet receive() {
        while (true) {
            final ByteBuffer header = ByteBuffer.wrap(read(HEADER));
            final byte[] payload = read(header.getChar() - 1);
            final char type = (char) header.get();
            if (type != 'H') {
                return new Packet(type, new UnsafeBuffer(payload));
            }
        }
    }
}
