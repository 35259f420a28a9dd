package io.everbook.site.aeron.driver;

import io.everbook.api.EverbookException;
import io.everbook.site.ReaderKind;
import io.everbook.site.ReaderSettings;
import io.everbook.site.SiteConfig;

import java.io.File;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Checks that a media driver's file system can hold its buffers. They are sparse files, so a driver would start in less
 * space and fail later, under load. Stateless.
 */
public final class DriverSpace {
    /** A driver's control file of 46 MiB, and its small streams. */
    public static final long DRIVER = 56L << 20;
    /** The term length of a stream of live market data. */
    public static final int LIVE_TERM_LENGTH = 1 << 24;

    private static final int TERMS = 3;
    private static final int FEED_CHANNELS = 3;

    private DriverSpace() {
    }

    /** Returns the bytes of the buffer of one stream. */
    public static long ofStream(final int termLength) {
        return (long) TERMS * termLength;
    }

    /** Returns the bytes that the readers' driver needs to publish market data on a number of transports. */
    public static long ofReaders(final int transports) {
        return DRIVER + transports * FEED_CHANNELS * ofStream(LIVE_TERM_LENGTH);
    }

    /** Throws unless a site and its readers fit. After an election, the logs of two leaders exist for a while. */
    public static void require(final SiteConfig config) {
        final long site = DRIVER + 2 * ofStream(config.logTermLength());
        final ReaderSettings readers = config.readers();
        final File own = new File(config.aeronDirectory());
        final File ofReaders = new File(readers.aeronDirectory(config));
        if (readers.inProcess().isEmpty() || !Objects.equals(own.getParent(), ofReaders.getParent())) {
            require("site.aeronDir", site, own);
        } else {
            final int transports = !readers.inProcess().contains(ReaderKind.MARKET_DATA) ? 0
                : readers.live() == null ? 1 : 2;
            require("site.aeronDir", site + ofReaders(transports), own, ofReaders);
        }
    }

    /** Throws unless the bytes fit in directories of one file system. Their old files count as free. */
    public static void require(final String setting, final long bytes, final File... directories) {
        final File store = Stream.iterate(directories[0].getAbsoluteFile(), File::getParentFile)
            .filter(File::exists).findFirst().orElseThrow();
        final long total = store.getTotalSpace();
        final long free = Math.min(total,
            store.getUsableSpace() + Stream.of(directories).mapToLong(each -> length(each, 2)).sum());
        // A file system without a limit reports a size of 0.
        if (total > 0 && free < bytes) {
            throw new EverbookException(setting + " " + directories[0] + " needs at least " + (bytes >> 20)
                + " MiB, but its file system has " + (free >> 20) + " MiB free: enlarge it (for shared memory in a"
                + " container, --shm-size 2g or an emptyDir with medium Memory), or choose another directory");
        }
    }

    private static long length(final File file, final int depth) {
        final File[] files = depth == 0 ? null : file.listFiles();
        return files == null ? file.length() : Stream.of(files).mapToLong(each -> length(each, depth - 1)).sum();
    }
}
