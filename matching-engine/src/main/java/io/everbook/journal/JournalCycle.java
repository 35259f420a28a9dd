package io.everbook.journal;

import io.everbook.api.EverbookException;
import net.openhft.chronicle.queue.RollCycle;
import net.openhft.chronicle.queue.RollCycles;
import net.openhft.chronicle.queue.rollcycles.LegacyRollCycles;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.file.StandardOpenOption.READ;

/**
 * The period that one journal file covers. A record's own timestamp, and never the system clock, selects its file.
 */
public enum JournalCycle {
    /** One file per hour, which supports a sustained rate of a million records per second. */
    HOURLY(RollCycles.FAST_HOURLY, "-([01]\\d|2[0-3])F"),
    /** One file per day, with at most 4.29 billion records. */
    DAILY(RollCycles.FAST_DAILY, "F"),
    /** One file per minute, with at most 67 million records. It suits a short local retention with an archive. */
    MINUTELY(LegacyRollCycles.MINUTELY, "-([01]\\d|2[0-3])[0-5]\\d");

    private static final int TABLE_HEADER = 1024;

    private final RollCycle rollCycle;
    private final Pattern names;

    JournalCycle(final RollCycle rollCycle, final String behindDate) {
        this.rollCycle = rollCycle;
        names = Pattern.compile("\\d{4}(0[1-9]|1[0-2])(0[1-9]|[12]\\d|3[01])" + behindDate + "\\.cq4");
    }

    /** Returns the cycle that uses this form of file name, or null. */
    static JournalCycle ofFile(final String name) {
        return Stream.of(values()).filter(cycle -> cycle.names(name)).findFirst().orElse(null);
    }

    /** Returns whether this cycle uses this form of file name. */
    boolean names(final String file) {
        return names.matcher(file).matches();
    }

    /** {@return the cycle named in the header of a queue's metadata table, or null if it is unknown} */
    static JournalCycle ofTable(final Path table) {
        final ByteBuffer header = ByteBuffer.allocate(TABLE_HEADER);
        try (FileChannel channel = FileChannel.open(table, READ)) {
            channel.read(header);
        } catch (final IOException e) {
            throw new EverbookException("cannot read " + table + ": " + e, e);
        }
        final String words = new String(header.array(), StandardCharsets.ISO_8859_1);
        return Stream.of(values()).filter(cycle -> words.contains(cycle.rollCycle.format())).findFirst()
            .orElse(null);
    }

    RollCycle rollCycle() {
        return rollCycle;
    }
}
