package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.Xxh64;
import io.everbook.api.internal.Internal;
import io.everbook.site.generation.SyncedFile;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The sequences of the commands that a site skips because they violated an invariant (design rule 21). The list cannot
 * be changed by a command, because the log cannot advance past the failure. Each site therefore stores it in its
 * directory, and the sites compare its digest before they vote. An entry is never removed, since every replay of the
 * log must skip the same commands.
 * <pre>
 * 4711 2026-03-01T10:00:00Z the operator's reason
 * digest=0123456789abcdef                                       of the sequences, in ascending order
 * </pre>
 *
 * <p>Immutable.
 */
public final class Quarantine {
    private static final String FILE = "quarantine";
    private static final String DIGEST = "digest=";

    private final TreeMap<Long, String> entries;
    private final long[] sequences;

    private Quarantine(final TreeMap<Long, String> entries) {
        this.entries = entries;
        sequences = entries.keySet().stream().mapToLong(Long::longValue).toArray();
    }

    /**
     * Reads a site's quarantine list.
     *
     * @param siteDirectory the site's directory.
     * @return the list, empty if there is none.
     * @throws EverbookException if the file is damaged or unreadable.
     */
    public static Quarantine load(final Path siteDirectory) {
        final Path file = siteDirectory.resolve(FILE);
        final TreeMap<Long, String> entries = new TreeMap<>();
        String digest = null;
        try {
            for (final String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                if (line.startsWith(DIGEST)) {
                    digest = line.substring(DIGEST.length());
                } else {
                    entries.put(Long.parseLong(line.substring(0, line.indexOf(' '))),
                        line.substring(line.indexOf(' ') + 1));
                }
            }
        } catch (final IOException | RuntimeException ex) {
            throw new EverbookException("cannot read " + file + ": " + ex + "; copy the file from another site", ex);
        }
        final Quarantine quarantine = new Quarantine(entries);
        if (!entries.isEmpty() && !quarantine.digest().equals(digest)) {
            throw new EverbookException(file + " is damaged: the stored digest is " + digest + ", but its sequences"
                + " have the digest " + quarantine.digest() + "; copy the file from another site");
        }
        return quarantine;
    }

    /**
     * Adds a command and writes the new list to the site's directory. The site must be stopped.
     *
     * @param siteDirectory the site's directory.
     * @param sequence the command's sequence.
     * @param reason the operator's reason, on one line.
     * @return the new list.
     */
    public Quarantine add(final Path siteDirectory, final long sequence, final String reason) {
        final TreeMap<Long, String> more = new TreeMap<>(entries);
        more.put(sequence, Instant.now() + " " + reason.replaceAll("\\p{Cntrl}", " "));
        final Quarantine quarantine = new Quarantine(more);
        quarantine.write(siteDirectory.resolve(FILE));
        return quarantine;
    }

    /**
     * Tests whether a command is quarantined.
     *
     * @param sequence the command's sequence.
     * @return true if the site skips it.
     */
    public boolean contains(final long sequence) {
        for (final long each : sequences) {
            if (each == sequence) {
                return true;
            }
        }
        return false;
    }

    /** {@return the quarantined sequences in ascending order} */
    public List<Long> sequences() {
        return new ArrayList<>(entries.keySet());
    }

    /**
     * Returns when and why a command was quarantined.
     *
     * @param sequence one of {@link #sequences()}.
     * @return the time, a space and the operator's reason.
     */
    public String entry(final long sequence) {
        return entries.get(sequence);
    }

    /**
     * Returns the digest that sites compare. It covers only the sequences.
     *
     * @return 16 hexadecimal digits.
     */
    public String digest() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[sequences.length * Long.BYTES]);
        for (int i = 0; i < sequences.length; i++) {
            buffer.putLong(i * Long.BYTES, sequences[i], ByteOrder.LITTLE_ENDIAN);
        }
        return String.format("%016x", Xxh64.hash(buffer, 0, buffer.capacity(), 0));
    }

    /**
     * Removes the entries after the end of a restored journal, because other commands will take their sequences.
     *
     * @param siteDirectory the directory from which this list was loaded.
     * @param lastSequence the journal's last sequence.
     * @hidden
     */
    @Internal
    public void cut(final Path siteDirectory, final long lastSequence) {
        if (entries.higherKey(lastSequence) != null) {
            new Quarantine(new TreeMap<>(entries.headMap(lastSequence, true))).write(siteDirectory.resolve(FILE));
        }
    }

    String canonical() {
        return "quarantine=" + (entries.isEmpty() ? "none" : entries.keySet() + " digest " + digest()) + '\n';
    }

    private void write(final Path file) {
        final List<String> lines = new ArrayList<>();
        for (final Map.Entry<Long, String> entry : entries.entrySet()) {
            lines.add(entry.getKey() + " " + entry.getValue());
        }
        lines.add(DIGEST + digest());
        SyncedFile.write(file, String.join("\n", lines) + '\n');
    }
}
