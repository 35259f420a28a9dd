package io.everbook.site.generation;

import io.everbook.api.EverbookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/**
 * The file in which the backup process records its progress, and from which the site's status reports it.
 *
 * @param timeMs when the backup last held the whole journal, in milliseconds since the epoch; 0 if it never did.
 * @param sequence the journal's last sequence at that time.
 * @param exchange the id under which the target knows the exchange.
 */
public record BackupMarker(long timeMs, long sequence, long exchange) {
    private static final String FILE = "last-backup";

    /** Reads the marker. All values are 0 if it is missing or damaged. */
    public static BackupMarker read(final Path directory) {
        try {
            final String[] words = SyncedFile.read(directory.resolve(FILE)).split(" ");
            return words.length != 3 ? new BackupMarker(0, 0, 0) : new BackupMarker(
                Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseUnsignedLong(words[2], 16));
        } catch (final NumberFormatException | EverbookException damaged) {
            return new BackupMarker(0, 0, 0);
        }
    }

    /**
     * Overwrites the marker in place. A site that stops opens every file in its directory, so no temporary file may
     * come and go there, and the site's user must be able to read this one.
     */
    public void write(final Path directory) throws IOException {
        final String text = String.format(Locale.ROOT, "%019d %019d %016x\n", timeMs, sequence, exchange);
        Files.writeString(directory.resolve(FILE), text, StandardOpenOption.CREATE).toFile().setReadable(true, false);
    }
}
