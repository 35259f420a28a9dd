package io.everbook.testkit.fault.input;

import io.everbook.site.SiteMember;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends malformed messages to every port of a test site: random bytes, frames with arbitrary lengths, offsets and
 * types, setup frames that request huge terms, and valid streams whose messages are oversized, truncated or
 * unterminated. None is a valid request, so the exchange must be unaffected. The seed determines the messages, except
 * where flow control affects a stream.
 * <pre>
 *   try (MalformedMessages messages = new MalformedMessages(member, "127.0.0.9", seed)) {
 *       messages.send(1_000_000, 20_000);     // to each port, at most so many a second; blocks until they are sent
 *   }
 * </pre>
 *
 *
 * <p>{@link #main} runs the sender in a separate process, for example in another network namespace. Not thread-safe.
 */
public final class MalformedMessages implements AutoCloseable {
    private static final int BATCH = 16;
    private static final int STREAMS = 4;
    private static final int MESSAGE_MAX = 1_376;
    private static final int[] LENGTHS =
        {Integer.MAX_VALUE, -1, Integer.MIN_VALUE, 100_000_000, 65_536, MESSAGE_MAX + 1};

    private final List<Target> targets = new ArrayList<>();
    private final UnsafeBuffer packet = new UnsafeBuffer(ByteBuffer.allocateDirect(1 << 16));
    private final SplittableRandom random;

    /**
     * Creates the sender without sending anything.
     *
     * @param from the local address to send from. When all sites use the loopback address, another address in
     *     127.0.0.0/8 makes the sender appear as an unknown host.
     */
    public MalformedMessages(final SiteMember site, final String from, final long seed) {
        this(site, SitePort.OWN, from, seed);
    }

    /** Creates a sender for only the given number of leading ports. */
    MalformedMessages(final SiteMember site, final List<SitePort> ports, final String from, final long seed) {
        random = new SplittableRandom(seed);
        for (final SitePort port : ports) {
            targets.add(new Target(port, site, from));
        }
    }

    /**
     * Sends from a process of its own, and prints {@code SENT n} at the end.
     *
     * @param args the sites as {@code cluster.members} gives them, the id of the one to send to, the address to send
     *             from, the seed, how many messages to each port, and how many a second at most.
     */
    public static void main(final String[] args) {
        final SiteMember site = SiteMember.parseAll(args[0]).stream()
            .filter(member -> member.id() == Integer.parseInt(args[1])).findFirst().orElseThrow();
        try (MalformedMessages messages = new MalformedMessages(site, args[2], Long.parseLong(args[3]))) {
            System.out.println("SENT " + messages.send(Integer.parseInt(args[4]), Integer.parseInt(args[5])));
        }
    }

    /**
     * Sends messages to every port at a limited rate.
     *
     * @param perSecond the maximum rate for each port.
     * @return how many were sent to all ports together.
     */
    public long send(final int toEachPort, final int perSecond) {
        return send(targets, toEachPort, perSecond);
    }

    /** Sends messages to one port at a limited rate. */
    long send(final SitePort port, final int count, final int perSecond) {
        return send(List.of(targets.get(port.ordinal())), count, perSecond);
    }

    private long send(final List<Target> chosen, final int toEachPort, final int perSecond) {
        final long startNs = System.nanoTime();
        long sent = 0;
        for (int i = 0; i < toEachPort; i++) {
            for (final Target target : chosen) {
                sent += target.send();
            }
            final long aheadNs = startNs + TimeUnit.SECONDS.toNanos(i) / perSecond - System.nanoTime();
            if (i % BATCH == 0 && aheadNs > 0) {
                LockSupport.parkNanos(aheadNs);
            }
        }
        return sent;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(targets);
    }

    /** One port, and the streams that it has accepted as valid. */
    private final class Target implements AutoCloseable {
        private final ByteBuffer answer = ByteBuffer.allocateDirect(1 << 12);
        private final List<ForgedStream> streams = new ArrayList<>();
        private final InetSocketAddress to;
        private final DatagramChannel channel;
        private final SitePort port;

        private Target(final SitePort port, final SiteMember site, final String from) {
            this.port = port;
            to = port.of(site);
            for (int i = 0; i < STREAMS; i++) {
                streams.add(new ForgedStream(port.stream, random));
            }
            try {
                channel = DatagramChannel.open();
                channel.bind(new InetSocketAddress(from, 0)).configureBlocking(false);
            } catch (final IOException ex) {
                throw new UncheckedIOException("cannot send from " + from, ex);
            }
        }

        private int send() {
            try {
                receive();
                final ByteBuffer bytes = packet.byteBuffer();
                bytes.clear().limit(write(streams.get(random.nextInt(STREAMS))));
                return channel.send(bytes, to) > 0 ? 1 : 0;
            } catch (final IOException ex) {
                return 0;
            }
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }

        private void receive() throws IOException {
            while (channel.receive(answer.clear()) != null) {
                answer.flip();
                streams.forEach(stream -> stream.onStatus(answer));
            }
        }

        private int write(final ForgedStream stream) {
            return switch (random.nextInt(8)) {
                case 0 -> randomBytes(0);
                case 1 -> randomBytes(Integer.BYTES);
                case 2 -> stream.writeSetup(packet, 1 << random.nextInt(Integer.SIZE), random.nextInt());
                case 3 -> damaged(stream.write(packet, message(), random.nextInt()));
                case 4 -> stream.write(packet, new byte[random.nextInt(MESSAGE_MAX)], random.nextInt(4) << 6);
                default -> stream.write(packet, message(), 0xC0);
            };
        }

        /** Writes random bytes from some offset, after a zero length and the other leading fields of a frame. */
        private int randomBytes(final int from) {
            final byte[] bytes = new byte[1 + random.nextInt(MESSAGE_MAX)];
            random.nextBytes(bytes);
            packet.putBytes(0, bytes);
            if (from > 0 && bytes.length > 2 * Long.BYTES + Integer.BYTES) {
                packet.putLong(0, (long) random.nextInt(8) << 48 | random.nextInt(2_048));
                packet.putInt(2 * Long.BYTES, port.stream);
            }
            return bytes.length;
        }

        /** Changes one byte of the frame header, or truncates the packet. */
        private int damaged(final int length) {
            packet.putByte(random.nextInt(24), (byte) random.nextInt());
            return random.nextBoolean() ? length : 1 + random.nextInt(length);
        }

        /** Builds a message that declares a longer block or variable-length field than it contains. */
        private byte[] message() {
            final int[] kind = port.messages[random.nextInt(port.messages.length)];
            final int texts = Long.BYTES + kind[2];
            final byte[] bytes = new byte[texts + kind[3] * Integer.BYTES + random.nextInt(64)];
            final UnsafeBuffer message = new UnsafeBuffer(bytes);
            message.putShort(0, (short) (random.nextInt(8) == 0 ? 0xFFFF : kind[2]));
            message.putShort(2, (short) kind[1]);
            message.putShort(4, (short) kind[0]);
            message.putShort(6, (short) 16);
            message.putInt(texts + random.nextInt(kind[3]) * Integer.BYTES, LENGTHS[random.nextInt(LENGTHS.length)]);
            return bytes;
        }
    }
}
