package io.everbook.gateway.binary;

import io.everbook.api.internal.CustomerCommands;
import io.everbook.api.internal.Template;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.testing.Suite;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class MessageCheckTest {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    @Test
    void shouldAcceptOnlyTradersCommandsAndOnlyAtTheirExactLength() {
        for (final Template command : Template.COMMANDS) {
            final byte[] message = zeros(command);
            final List<Integer> accepted = IntStream.rangeClosed(0, message.length + Long.BYTES)
                .filter(length -> fault(Arrays.copyOf(message, length)) == null).boxed().toList();

            assertThat(accepted).as("template %d", command.id())
                .isEqualTo(CustomerCommands.includes(command.id()) ? List.of(message.length) : List.of());
            assertThat(accepted.isEmpty() || command.senders().contains("TRADER")).isTrue();
        }
    }

    @Test
    void shouldRefuseExactlyTheUnusedBytesOfAList() {
        final byte[] message = zeros(Template.COMMANDS.stream()
            .filter(command -> command.id() == NewOrderListDecoder.TEMPLATE_ID).findAny().orElseThrow());

        final List<Integer> refused = IntStream.range(0, message.length - HEADER).filter(at -> {
            final byte[] changed = message.clone();
            changed[HEADER + at] = 1;
            return fault(changed) != null;
        }).boxed().toList();

        assertThat(refused).containsExactly(
            22, 23, 28, 29, 30, 31, 41, 42, 43, 92, 93, 94, 95, 140, 141, 142, 143, 188, 189, 190, 191);
    }

    @Test
    void shouldSplitRandomAndTruncatedInputTheSameWhereverTheReadsEnd() {
        final long first = Suite.seed();
        for (long seed = first; seed < first + Suite.size(2_000, 200_000); seed++) {
            final Random random = new Random(seed);
            final ByteArrayOutputStream stream = new ByteArrayOutputStream();
            stream.writeBytes(Soup.packet(Soup.LOGIN, " ".repeat(46)));
            for (int i = random.nextInt(30); i >= 0; i--) {
                final byte[] message = zeros(Template.COMMANDS.get(random.nextInt(Template.COMMANDS.size())));
                stream.write(Soup.packet(Soup.UNSEQUENCED, "\0".repeat(message.length)), 0, Soup.HEADER_LENGTH);
                stream.writeBytes(message);
            }
            final byte[] bytes = Arrays.copyOf(stream.toByteArray(), 1 + random.nextInt(stream.size()));
            IntStream.range(0, random.nextInt(4))
                .forEach(i -> bytes[random.nextInt(bytes.length)] = (byte) random.nextInt());

            assertThat(read(bytes, 1 + random.nextInt(200))).as("seed %d", seed).isEqualTo(read(bytes, bytes.length));
        }
    }

    @Test
    void shouldHaveRoomForEveryEvent() {
        assertThat(Template.EVENTS).allMatch(event -> HEADER + event.blockLength() <= SoupConnection.PACKET_MAX);
    }

    /** Returns what a connection makes of the bytes. An exception would show as a warning. */
    private static List<String> read(final byte[] bytes, final int step) {
        final List<String> seen = new ArrayList<>();
        final EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline().addLast(new SoupConnection(channel, "test", seen::add) {
            @Override
            void onLogin(final Soup.Login login) {
                seen.add(login.toString());
            }

            @Override
            void onMessage(final DirectBuffer buffer, final int offset, final int length) {
                seen.add(length + " " + MessageCheck.commandFault(new UnsafeBuffer(buffer, offset, length), 0, length)
                    + MessageCheck.logonFault(new UnsafeBuffer(buffer, offset, length), 0, length));
            }
        });
        for (int at = 0; at < bytes.length && channel.isOpen(); at += step) {
            channel.writeInbound(Unpooled.wrappedBuffer(bytes, at, Math.min(step, bytes.length - at)));
        }
        channel.finishAndReleaseAll();
        assertThat(seen).noneMatch(text -> text.contains("Exception"));
        return seen;
    }

    private static byte[] zeros(final Template command) {
        final byte[] message = new byte[HEADER + command.blockLength()];
        new MessageHeaderEncoder().wrap(new UnsafeBuffer(message), 0).blockLength(command.blockLength())
            .templateId(command.id()).schemaId(MessageHeaderDecoder.SCHEMA_ID)
            .version(MessageHeaderDecoder.SCHEMA_VERSION);
        return message;
    }

    private static String fault(final byte[] message) {
        return MessageCheck.commandFault(new UnsafeBuffer(message), 0, message.length);
    }
}
