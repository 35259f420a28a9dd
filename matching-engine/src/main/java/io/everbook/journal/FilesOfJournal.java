package io.everbook.journal;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Warns before a journal has so many files that opening a writer, which inspects each one, takes several seconds.
 * Nothing else depends on the number of files.
 */
final class FilesOfJournal {
    static final int MANY = 10_000;

    private static final int WARN_AT = MANY / 5 * 4;

    private final Path directory;
    private final Consumer<String> warnings;
    private int count = WARN_AT;
    private boolean warned;

    FilesOfJournal(final Path directory, final Consumer<String> warnings) {
        this.directory = directory;
        this.warnings = warnings;
    }

    /**
     * To be called when the journal is opened, and when a file begins. Files may have been deleted since the last call.
     */
    void checkCount() {
        count++;
        if (count >= WARN_AT) {
            count = QueueFiles.cycleFiles(directory).size();
            if (count >= WARN_AT && !warned) {
                warnings.accept("the journal in " + directory + " has " + count + " files, and with " + MANY
                    + " it takes seconds to open: enable retention to delete the files that snapshots cover, or give"
                    + " the next journal a longer cycle (JournalCycle, journal.cycle)");
            }
            warned = count >= WARN_AT;
        }
    }
}
