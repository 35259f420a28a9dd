package io.everbook.site;

import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.ConnectionClosedDecoder;
import io.everbook.protocol.ConnectionOpenedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongBiFunction;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Reads sites' journals, while they run or after.
 */
public final class Journals {
    private Journals() {
    }

    /**
     * The sequence of a site's last record.
     *
     * @param site its directory.
     * @return the sequence, 0 if there is none.
     */
    public static long lastSequence(final Path site) {
        try (JournalReader reader = JournalReader.open(site.resolve("journal"))) {
            return reader.lastSequence();
        }
    }

    /**
     * Waits until all sites come to the same sequence, at least some, and compares them byte for byte, from the first
     * record that both have.
     *
     * @param sites   directories.
     * @param atLeast so many records.
     * @return how many they hold.
     */
    public static long assertEqual(final List<Path> sites, final long atLeast) {
        final long[] last = new long[sites.size()];
        Deadline.await(20, () -> "equal journals of " + atLeast + " records: " + Arrays.toString(last), () -> {
            for (int i = 0; i < last.length; i++) {
                last[i] = lastSequence(sites.get(i));
            }
            return last[0] >= atLeast && Arrays.stream(last).allMatch(each -> each == last[0]);
        });
        for (int i = 1; i < last.length; i++) {
            compare(sites.get(0), sites.get(i), last[0]);
        }
        return last[0];
    }

    /**
     * The connections that were opened.
     *
     * @param site its directory.
     * @return their numbers, in their order.
     */
    static List<Long> opened(final Path site) {
        final ConnectionOpenedDecoder opened = new ConnectionOpenedDecoder();
        return read(site, ConnectionOpenedDecoder.TEMPLATE_ID, (record, header) -> opened
            .wrapAndApplyHeader(record.buffer(), record.commandOffset(), header).connection());
    }

    /**
     * The connections that were closed.
     *
     * @param site its directory.
     * @return their numbers, in their order.
     */
    static List<Long> closed(final Path site) {
        final ConnectionClosedDecoder closed = new ConnectionClosedDecoder();
        return read(site, ConnectionClosedDecoder.TEMPLATE_ID, (record, header) -> closed
            .wrapAndApplyHeader(record.buffer(), record.commandOffset(), header).connection());
    }

    /**
     * Whether a site has decided anything that a connection sent.
     *
     * @param site       its directory.
     * @param connection its number.
     * @return true if a record is of that connection.
     */
    static boolean hasDecidedFrom(final Path site, final long connection) {
        final RecordView record = new RecordView();
        try (JournalReader reader = JournalReader.open(site.resolve("journal"))) {
            while (reader.next(record)) {
                if (record.connection() == connection) {
                    return true;
                }
            }
        }
        return false;
    }

    private static List<Long> read(
        final Path site, final int template, final ToLongBiFunction<RecordView, MessageHeaderDecoder> value) {
        final List<Long> values = new ArrayList<>();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final RecordView record = new RecordView();
        try (JournalReader reader = JournalReader.open(site.resolve("journal"))) {
            while (reader.next(record)) {
                if (header.wrap(record.buffer(), record.commandOffset()).templateId() == template) {
                    values.add(value.applyAsLong(record, header));
                }
            }
        }
        return values;
    }

    private static void compare(final Path one, final Path other, final long last) {
        try (JournalReader left = JournalReader.open(one.resolve("journal"));
            JournalReader right = JournalReader.open(other.resolve("journal"))) {
            final RecordView mine = new RecordView();
            final RecordView theirs = new RecordView();
            final long first = Math.max(left.firstSequence(), right.firstSequence());
            left.seek(first);
            right.seek(first);
            for (long sequence = first; sequence <= last; sequence++) {
                assertThat(left.next(mine) && right.next(theirs)).isTrue();
                assertThat(bytes(theirs)).as("record %d of %s and %s", sequence, one, other).isEqualTo(bytes(mine));
            }
        }
    }

    private static byte[] bytes(final RecordView record) {
        final byte[] bytes = new byte[record.length()];
        record.buffer().getBytes(record.offset(), bytes);
        return bytes;
    }
}
