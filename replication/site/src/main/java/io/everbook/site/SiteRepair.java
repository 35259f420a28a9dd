package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.journal.JournalReader;
import io.everbook.site.state.SiteDirectory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Repair operations on a stopped site. Each operation holds the lock of the site's directory while it runs.
 */
public final class SiteRepair {
    private SiteRepair() {
    }

    /**
     * The result of quarantining a command.
     *
     * @param list the site's new quarantine list.
     * @param wasFailure whether the site recorded that it halted at that sequence.
     */
    public record Quarantined(Quarantine list, boolean wasFailure) {
    }

    /**
     * Quarantines a command, so that the site skips it from its next start.
     *
     * @param config the site's configuration.
     * @param sequence the command's sequence.
     * @param reason the operator's reason.
     * @return the result.
     * @throws EverbookException if the site is running, or the command is already decided in its journal.
     */
    public static Quarantined quarantine(final SiteConfig config, final long sequence, final String reason) {
        try (SiteDirectory directory = SiteDirectory.open(config.directory())) {
            final long last = lastSequence(directory.journal());
            if (sequence <= last) {
                throw new EverbookException("the command at sequence " + sequence + " is already decided in the"
                    + " journal of " + config.name() + ", which ends at " + last + "; only a command that no site"
                    + " could decide can be quarantined");
            }
            return new Quarantined(
                config.quarantine().add(config.directory(), sequence, reason),
                isFailure(directory.failures(), sequence));
        }
    }

    private static long lastSequence(final Path journal) {
        try (JournalReader reader = JournalReader.open(journal)) {
            return reader.lastSequence();
        }
    }

    private static boolean isFailure(final Path failures, final long sequence) {
        try (Stream<Path> files = Files.list(failures)) {
            for (final Path file : (Iterable<Path>) files::iterator) {
                final List<String> lines = Files.readAllLines(file);
                if (!lines.isEmpty() && lines.get(0).contains(" sequence=" + sequence + " ")) {
                    return true;
                }
            }
            return false;
        } catch (final IOException ex) {
            throw new EverbookException("cannot read " + failures + ": " + ex, ex);
        }
    }
}
