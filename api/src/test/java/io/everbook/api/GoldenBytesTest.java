package io.everbook.api;

import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds the codecs against the bytes of every message as each version of the schema encoded it. What stands in a
 * released version's file never changes; a message may be added that no older binary meets, since it never enters the
 * log or waits for a logic version. {@code target} has what the file would be now.
 */
class GoldenBytesTest {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    @Test
    void shouldEncodeEveryMessageAsThisVersionDoes() throws Exception {
        final List<String> encoded = new ArrayList<>();
        for (final String name : messagesOfTheSchema()) {
            encoded.add(SampleMessage.text(name));
        }
        final Path now = Path.of("target", "messages-" + MessageHeaderDecoder.SCHEMA_VERSION + ".txt");
        Files.createDirectories(now.getParent());
        Files.writeString(now, String.join("", encoded));
        final List<String> golden = messages(MessageHeaderDecoder.SCHEMA_VERSION);
        for (int i = 0; i < Math.min(encoded.size(), golden.size()); i++) {
            assertThat(encoded.get(i)).isEqualTo(golden.get(i));
        }
        assertThat(encoded).hasSameSizeAs(golden);
    }

    /** But for snapshots, which are read by who wrote them: where there is none of its own, a site has the journal. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldReadWhatAVersionEncodedAsItWasMeant(final int version) throws Exception {
        for (final String message : messages(version)) {
            final List<String> lines = message.lines().map(String::trim).toList();
            final byte[] bytes = HexFormat.of().parseHex(lines.get(1));
            if (version == MessageHeaderDecoder.SCHEMA_VERSION || !isIn(bytes, 200, 210)) {
                final Map<String, String> values = SampleMessage.decode(lines.get(0), bytes);
                assertThat(lines.size() == 2).as("%s has no fields", lines.get(0)).isEqualTo(values.isEmpty());
                assertThat(lines.subList(2, lines.size())).as(lines.get(0)).allSatisfy(line ->
                    assertThat(values).containsEntry(line.split(" ")[0], line.split(" ", 2)[1]));
            }
        }
    }

    @Test
    void shouldPassOverWhatALaterVersionAddsToEventsAndBetweenThem() throws Exception {
        final List<String> names = new ArrayList<>();
        final UnsafeBuffer events = new UnsafeBuffer(new byte[1 << 16]);
        int end = 0;
        for (final String message : messages(MessageHeaderDecoder.SCHEMA_VERSION)) {
            final byte[] bytes = HexFormat.of().parseHex(message.lines().toList().get(1).trim());
            if (isIn(bytes, 100, 200)) {
                names.add(message.lines().findFirst().orElseThrow());
                end = addAsOfALaterVersion(events, end, bytes);
            }
        }
        final List<String> told = new ArrayList<>();
        new EventDispatcher().dispatchAll(events, 0, end, listener(told));

        names.removeAll(List.of("LeaderMoving", "ExchangeMoved", "SessionRestated"));
        assertThat(told).isEqualTo(names);
    }

    private static int addAsOfALaterVersion(final UnsafeBuffer events, final int offset, final byte[] bytes) {
        final int added = 16;
        events.putBytes(offset, bytes);
        new MessageHeaderEncoder().wrap(events, offset)
            .version(MessageHeaderDecoder.SCHEMA_VERSION + 1).blockLength(bytes.length - HEADER_LENGTH + added);
        final int unknown = offset + bytes.length + added;
        new MessageHeaderEncoder().wrap(events, unknown).templateId(199).blockLength(added)
            .schemaId(MessageHeaderDecoder.SCHEMA_ID).version(MessageHeaderDecoder.SCHEMA_VERSION + 1);
        return unknown + HEADER_LENGTH + added;
    }

    private static EventListener listener(final List<String> told) {
        return (EventListener) java.lang.reflect.Proxy.newProxyInstance(EventListener.class.getClassLoader(),
            new Class<?>[]{EventListener.class}, (proxy, method, args) -> {
                if (args.length == 1) {
                    told.add(method.getName().substring("on".length()));
                }
                return null;
            });
    }

    private static boolean isIn(final byte[] message, final int from, final int to) {
        final int templateId = new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0).templateId();
        return templateId >= from && templateId < to;
    }

    private static List<String> messages(final int version) throws IOException {
        return List.of(resource(GoldenBytesTest.class, "messages-" + version + ".txt").split("(?<=\n)(?=\\S)"));
    }

    private static List<String> messagesOfTheSchema() throws IOException {
        final List<String> names = new ArrayList<>();
        final Matcher message = Pattern.compile("<sbe:message name=\"(\\w+)\"")
            .matcher(resource(MessageHeaderDecoder.class, "everbook.xml"));
        while (message.find()) {
            names.add(message.group(1));
        }
        return names;
    }

    private static String resource(final Class<?> beside, final String name) throws IOException {
        try (InputStream stream = beside.getResourceAsStream(name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
