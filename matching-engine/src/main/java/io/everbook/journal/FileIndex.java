package io.everbook.journal;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import net.openhft.chronicle.wire.Wires;
import org.agrona.CloseHelper;
import org.agrona.collections.LongArrayList;

/**
 * Reads and writes the raw header and index of a queue file. The header holds the position of the last record and of a
 * top-level array, whose entries point to arrays with the position of every n-th record.
 *
 * <p>Fields have the format of Chronicle Queue 5: a name, padding to eight bytes, a type code and the value. A file in
 * another format is not modified.
 */
final class FileIndex implements AutoCloseable {
    private static final int HEADER_LENGTH = 1024;
    private static final int EVENT_NAME = 0xB9;
    private static final int ARRAY = 0x8D;
    private static final int BYTE = 0xA1;
    private static final int UNSIGNED_SHORT = 0xA2;
    private static final int SHORT = 0xA5;
    private static final int INT = 0xA6;
    private static final int LONG = 0xA7;
    private static final int PADDING = 0x8F;
    private static final int LONG_PADDING = 0x8E;
    private static final int NONE = -1;

    private final FileChannel channel;
    private int count;
    private int spacing;
    private long lastPlace;
    private long nextIndexed;
    private LongArray pages;

    /** Values of eight bytes in a row, behind how many there may be and how many are used. */
    private record LongArray(long position, ByteBuffer values) {
        long get(final int place) {
            return values.getLong(2 * Long.BYTES + place * Long.BYTES);
        }

        void set(final int place, final long value) {
            values.putLong(2 * Long.BYTES + place * Long.BYTES, value);
        }

        void used(final int used) {
            values.putLong(Long.BYTES, used);
        }
    }

    private FileIndex(final Path file) throws IOException {
        channel = FileChannel.open(file, READ, WRITE);
    }

    /**
     * Opens the index of a file.
     *
     * @return null where the file's header or index is not whole.
     */
    static FileIndex open(final Path file) throws IOException {
        final FileIndex index = new FileIndex(file);
        if (index.isWhole()) {
            return index;
        }
        index.close();
        return null;
    }

    private boolean isWhole() throws IOException {
        final ByteBuffer header = read(0, HEADER_LENGTH);
        final int last = valueOf(header, "writePosition", ARRAY);
        final int first = valueOf(header, "index2Index", LONG);
        final int next = valueOf(header, "lastIndex", LONG);
        if (last == NONE || first == NONE || next == NONE || !Wires.isReadyMetaData(header.getInt(0))) {
            return false;
        }
        count = numberOf(header, "indexCount");
        spacing = numberOf(header, "indexSpacing");
        lastPlace = last + 2 * Long.BYTES;
        nextIndexed = next;
        pages = array(header.getLong(first));
        return pages != null && spacing > 0;
    }

    private static int valueOf(final ByteBuffer header, final String name, final int code) {
        final int found = new String(header.array(), StandardCharsets.ISO_8859_1).indexOf(name);
        return found == NONE ? NONE : valueAt(header, found + name.length(), code);
    }

    /** It takes as few bytes as it can. */
    private static int numberOf(final ByteBuffer header, final String name) {
        final int found = new String(header.array(), StandardCharsets.ISO_8859_1).indexOf(name) + name.length();
        return switch (codeAt(header, found)) {
            case BYTE -> codeAt(header, found + 1);
            case SHORT, UNSIGNED_SHORT -> header.getShort(found + 1) & 0xFFFF;
            case INT -> header.getInt(found + 1);
            default -> NONE;
        };
    }

    private static int valueAt(final ByteBuffer bytes, final int from, final int code) {
        int at = from;
        while (at + Long.BYTES < bytes.limit() && (codeAt(bytes, at) == PADDING || codeAt(bytes, at) == LONG_PADDING)) {
            at += codeAt(bytes, at) == PADDING ? 1 : 1 + Integer.BYTES + bytes.getInt(at + 1);
        }
        return at >= 0 && at < bytes.limit() && codeAt(bytes, at) == code ? at + 1 : NONE;
    }

    private static int codeAt(final ByteBuffer bytes, final int at) {
        return bytes.get(at) & 0xFF;
    }

    /**
     * The array that a document at a place consists of.
     *
     * @return null if there is none.
     */
    private LongArray array(final long place) throws IOException {
        final ByteBuffer start = read(place, 2 * Long.BYTES + Long.BYTES * Long.BYTES);
        if (place <= 0 || !Wires.isReadyMetaData(start.getInt(0)) || codeAt(start, Integer.BYTES) != EVENT_NAME) {
            return null;
        }
        final int value = valueAt(start, Integer.BYTES + 2 + start.get(Integer.BYTES + 1), ARRAY);
        return value == NONE || start.getLong(value) != count ? null
            : new LongArray(place + value, read(place + value, (count + 2) * Long.BYTES));
    }

    private ByteBuffer read(final long position, final int length) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        while (position >= 0 && bytes.hasRemaining() && channel.read(bytes, position + bytes.position()) > 0) {
            continue;
        }
        return bytes.clear();
    }

    int spacing() {
        return spacing;
    }

    /**
     * Where a record lies.
     *
     * @param number of the record in the file, from 0, a multiple of the spacing.
     * @return 0 if the index does not tell.
     */
    long place(final long number) throws IOException {
        final LongArray page = array(pages.get(pageOf(number)));
        return page == null ? 0 : page.get(placeOf(number));
    }

    /**
     * Whether the index has room for some records, among what lies before an end.
     *
     * @param from number of the first.
     * @param to   number of the last.
     */
    boolean hasRoom(final long from, final long to, final long end) throws IOException {
        boolean has = true;
        for (int i = pageOf(from); has && i <= pageOf(to); i++) {
            has = pages.get(i) < end && array(pages.get(i)) != null;
        }
        return has;
    }

    /**
     * Has the file tell of the records that there are, and of nothing behind them.
     *
     * @param from number of the first record whose place is given.
     * @param places of it and of every further one at the spacing, up to the last record.
     */
    void rewrite(final long from, final LongArrayList places, final long last) throws IOException {
        final long end = from + (long) places.size() * spacing;
        final int lastPage = pageOf(end - spacing);
        for (int i = pageOf(from); i <= lastPage; i++) {
            rewrite(array(pages.get(i)), (long) i * count * spacing, from, places);
        }
        for (int i = lastPage + 1; i < count; i++) {
            pages.set(i, 0);
        }
        pages.used(lastPage + 1);
        write(pages.position(), pages.values());
        write(lastPlace, longs(last, 0));
        write(nextIndexed, longs(end));
    }

    private void rewrite(
        final LongArray page, final long firstOfPage, final long from, final LongArrayList places) throws IOException {
        int used = 0;
        for (int i = 0; i < count; i++) {
            final long place = (firstOfPage + (long) i * spacing - from) / spacing;
            if (firstOfPage + (long) i * spacing >= from) {
                page.set(i, place < places.size() ? places.getLong((int) place) : 0);
            }
            used = page.get(i) == 0 ? used : i + 1;
        }
        page.used(used);
        write(page.position(), page.values());
    }

    private int pageOf(final long number) {
        return (int) (number / spacing / count);
    }

    private int placeOf(final long number) {
        return (int) (number / spacing % count);
    }

    private static ByteBuffer longs(final long... values) {
        final ByteBuffer bytes = ByteBuffer.allocate(values.length * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (final long value : values) {
            bytes.putLong(value);
        }
        return bytes.flip();
    }

    private void write(final long position, final ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes, position + bytes.position());
        }
    }

    /** Has nothing but zeros lie behind an end, as far as the file goes. */
    void clearBehind(final long end) throws IOException {
        final long size = channel.size();
        if (size > end) {
            channel.truncate(end);
            channel.write(ByteBuffer.allocate(1), size - 1);
        }
        channel.force(true);
    }

    @Override
    public void close() {
        CloseHelper.close(channel);
    }
}
