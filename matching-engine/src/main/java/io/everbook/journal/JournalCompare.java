package io.everbook.journal;

import io.everbook.api.EverbookException;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares journals byte for byte, including their checksums, and verifies each journal's checksum chain.
 *
 * <p>As a program, {@code JournalCompare DIR DIR…} refuses to run with the engine on the class path, which proves that
 * its result does not come from a replay. It prints one JSON object. The exit code is 0 if the journals are equal, 1 if
 * they differ or one is damaged, and 2 for a usage error.
 */
public final class JournalCompare {
    private static final String ENGINE = "io.everbook.engine.MatchingEngine";

    private final List<JournalReader> readers = new ArrayList<>();
    private final List<RecordView> views = new ArrayList<>();
    private final List<Path> directories;
    private long records;

    private JournalCompare(final List<Path> directories) {
        this.directories = directories;
    }

    /**
     * The result of a comparison.
     *
     * @param equal whether all journals hold exactly the same records.
     * @param prefixEqual whether the journals are equal up to the end of the shortest.
     * @param records the number of records that were compared and are equal in all journals.
     * @param lastSequences the last sequence of each journal, in the order of the arguments.
     * @param firstDifference a description of the first difference, or null if there is none.
     */
    public record Result(
        boolean equal, boolean prefixEqual, long records, List<Long> lastSequences, String firstDifference) {
        /** {@return the highest sequence that all journals hold, or 0 if there is none} */
        public long lastSequence() {
            return lastSequences.stream().mapToLong(Long::longValue).min().orElse(0);
        }

        private String toJson() {
            return "{\"equal\":" + equal + ",\"prefixEqual\":" + prefixEqual + ",\"records\":" + records
                + ",\"lastSequence\":" + lastSequence() + ",\"lastSequences\":" + lastSequences.stream()
                .map(String::valueOf).collect(Collectors.joining(",", "[", "]"))
                + ",\"firstDifference\":" + (firstDifference == null ? "null" : quoted(firstDifference)) + "}";
        }
    }

    /**
     * Compares journals, prints the result and exits the JVM.
     *
     * @param args at least two journal directories.
     */
    public static void main(final String[] args) {
        System.exit(run(args));
    }

    /**
     * Compares journals.
     *
     * @param directories at least two journal directories.
     * @return the result, in which a damaged record counts as a difference.
     * @throws EverbookException if a directory holds no journal.
     */
    public static Result compare(final List<Path> directories) {
        final JournalCompare comparison = new JournalCompare(directories);
        try {
            return comparison.run();
        } finally {
            CloseHelper.closeAll(comparison.readers);
        }
    }

    private static int run(final String[] args) {
        if (args.length < 2) {
            return refuse("specify at least two journal directories");
        }
        if (engineIsLoadable()) {
            return refuse("the engine is on the class path; compare without it");
        }
        try {
            final Result result = compare(Stream.of(args).map(Path::of).toList());
            System.out.println(result.toJson());
            return result.equal() ? 0 : 1;
        } catch (final EverbookException e) {
            return refuse(e.getMessage());
        }
    }

    private static int refuse(final String why) {
        System.out.println("{\"equal\":false,\"refused\":" + quoted(why) + "}");
        return 2;
    }

    private static boolean engineIsLoadable() {
        try {
            Class.forName(ENGINE, false, JournalCompare.class.getClassLoader());
            return true;
        } catch (final ClassNotFoundException e) {
            return false;
        }
    }

    private Result run() {
        try {
            open();
            return compareRecords();
        } catch (final JournalException e) {
            return new Result(false, false, records, lastSequences(), e.getMessage());
        }
    }

    private void open() {
        for (final Path directory : directories) {
            readers.add(JournalReader.open(directory));
            views.add(new RecordView());
        }
    }

    private Result compareRecords() {
        final long first = readers.get(0).firstSequence();
        for (int i = 1; i < readers.size(); i++) {
            if (readers.get(i).firstSequence() != first) {
                return differ("the first sequence is " + first + " in " + directories.get(0) + " and "
                    + readers.get(i).firstSequence() + " in " + directories.get(i));
            }
        }
        int present = advance();
        while (present == readers.size()) {
            final String difference = difference();
            if (difference != null) {
                return differ(difference);
            }
            records++;
            present = advance();
        }
        return new Result(present == 0, true, records, lastSequences(), present == 0 ? null : lengths());
    }

    private int advance() {
        int present = 0;
        for (int i = 0; i < readers.size(); i++) {
            present += readers.get(i).next(views.get(i)) ? 1 : 0;
        }
        return present;
    }

    private String difference() {
        for (int i = 1; i < views.size(); i++) {
            final int offset = firstDifference(views.get(0), views.get(i));
            if (offset >= 0) {
                return "sequence " + views.get(0).sequence() + " differs from byte " + offset + " of its record on: "
                    + views.get(0).length() + " bytes in " + directories.get(0) + ", " + views.get(i).length()
                    + " bytes in " + directories.get(i);
            }
        }
        return null;
    }

    private static int firstDifference(final RecordView one, final RecordView other) {
        final int common = Math.min(one.length(), other.length());
        for (int i = 0; i < common; i++) {
            if (one.buffer().getByte(one.offset() + i) != other.buffer().getByte(other.offset() + i)) {
                return i;
            }
        }
        return one.length() == other.length() ? -1 : common;
    }

    private Result differ(final String difference) {
        return new Result(false, false, records, lastSequences(), difference);
    }

    private String lengths() {
        return "the last sequences are " + lastSequences() + " in " + directories;
    }

    private List<Long> lastSequences() {
        return readers.stream().map(JournalReader::lastSequence).toList();
    }

    private static String quoted(final String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\p{Cntrl}", " ") + '"';
    }
}
