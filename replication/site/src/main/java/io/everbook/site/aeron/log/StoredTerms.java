package io.everbook.site.aeron.log;

import io.aeron.cluster.RecordingLog;

import java.io.File;
import java.nio.file.Path;
import java.util.List;

/** Looks up terms in Aeron's recording log, which it reads again whenever the file has grown. Not thread safe. */
public final class StoredTerms {
    private final File cluster;
    private final File file;
    private List<RecordingLog.Entry> terms = List.of();
    private long length;

    /** The directory need not exist yet. */
    public StoredTerms(final Path cluster) {
        this.cluster = cluster.toFile();
        file = new File(this.cluster, RecordingLog.RECORDING_LOG_FILE_NAME);
    }

    /** Zeros left by a power failure are not entries; see {@code RecordingLogTail}. */
    public static boolean isTerm(final RecordingLog.Entry entry) {
        return entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_TERM && entry.timestamp > 0;
    }

    /** The newest term that begins at or before a position, or 0 if there is none. */
    public long at(final long position) {
        final long now = file.length();
        if (now != length) {
            terms = now == 0 ? List.of() : read();
            length = now;
        }
        for (int i = terms.size() - 1; i >= 0; i--) {
            if (terms.get(i).termBaseLogPosition <= position) {
                return terms.get(i).leadershipTermId;
            }
        }
        return 0;
    }

    private List<RecordingLog.Entry> read() {
        try (RecordingLog log = new RecordingLog(cluster, false)) {
            return log.entries().stream().filter(StoredTerms::isTerm).toList();
        }
    }
}
