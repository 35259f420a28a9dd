package io.everbook.site.aeron.log;

import io.aeron.archive.Archive;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingState;
import io.everbook.api.EverbookException;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Closes the recordings that a crash left open, before the archive starts.
 *
 * <p>Aeron 1.51.0 does this itself, but evaluates the last fragment by its offset in a read buffer instead of the file
 * ({@code Catalog.recoverStopOffset}). After the first megabyte of a segment it accepts a torn fragment, and it fails
 * on an intact fragment that crosses the end of the buffer.
 */
public final class ArchiveTail {
    private static final Checksum CHECKSUM = Checksums.crc32c();
    private static final String CATALOG = "archive.catalog";
    private static final int ENTRY_HEADER = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
    private static final int VERSION = RecordingDescriptorDecoder.SCHEMA_VERSION;

    private final Path directory;
    private final Runnable onCut;

    private ArchiveTail(final Path directory, final Runnable onCut) {
        this.directory = directory;
        this.onCut = onCut;
    }

    /**
     * Truncates a torn last fragment, and starts an archive that stores a checksum with every fragment and verifies it
     * during replay.
     *
     * @param directory of the archive, which no other process uses.
     * @param context makes its settings.
     * @param onCut called before a fragment is truncated.
     */
    public static Archive launch(final Path directory, final Supplier<Archive.Context> context, final Runnable onCut) {
        final File catalog = directory.resolve(CATALOG).toFile();
        if (catalog.length() > CatalogHeaderDecoder.BLOCK_LENGTH) {
            final MappedByteBuffer mapped = IoUtil.mapExistingFile(catalog, CATALOG);
            try {
                new ArchiveTail(directory, onCut).endAll(new UnsafeBuffer(mapped));
            } catch (final IOException ex) {
                throw new EverbookException("cannot find the end of the recorded log in " + directory + ": " + ex, ex);
            } finally {
                IoUtil.unmap(mapped);
            }
        }
        return Archive.launch(context.get().recordChecksum(CHECKSUM).replayChecksum(CHECKSUM));
    }

    private void endAll(final UnsafeBuffer catalog) throws IOException {
        final RecordingDescriptorHeaderDecoder entry = new RecordingDescriptorHeaderDecoder();
        int offset = CatalogHeaderDecoder.BLOCK_LENGTH;
        final int alignment = new CatalogHeaderDecoder().wrap(catalog, 0, offset, VERSION).alignment();
        while (alignment > 0 && offset < catalog.capacity()
            && entry.wrap(catalog, offset, ENTRY_HEADER, VERSION).length() > 0) {
            if (entry.state() == RecordingState.VALID) {
                end(catalog, offset + ENTRY_HEADER);
            }
            offset += BitUtil.align(ENTRY_HEADER + entry.length(), alignment);
        }
    }

    private void end(final UnsafeBuffer catalog, final int offset) throws IOException {
        final RecordingDescriptorDecoder recording =
            new RecordingDescriptorDecoder().wrap(catalog, offset, RecordingDescriptorDecoder.BLOCK_LENGTH, VERSION);
        if (recording.stopPosition() == AeronArchive.NULL_POSITION) {
            final long end = lastPosition(recording.recordingId() + "-", recording.startPosition());
            new RecordingDescriptorEncoder().wrap(catalog, offset)
                .stopTimestamp(System.currentTimeMillis()).stopPosition(end);
        }
    }

    /** A segment's file is named by its recording and by the position at which it begins. */
    private long lastPosition(final String prefix, final long start) throws IOException {
        final Pattern name = Pattern.compile(prefix + "(\\d+)\\.rec");
        final long base;
        try (Stream<Path> files = Files.list(directory)) {
            base = files.map(file -> name.matcher(file.getFileName().toString())).filter(Matcher::matches)
                .mapToLong(match -> Long.parseLong(match.group(1))).max().orElse(-1);
        }
        return base < 0 ? start
            : base + SegmentTail.end(directory.resolve(prefix + base + ".rec"), (int) Math.max(0, start - base), onCut);
    }
}
