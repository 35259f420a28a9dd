package io.everbook.site.log;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The end of the last segment of a recording.
 *
 * <p>A last fragment is torn if it reaches into a page that holds only zeros, and its checksum says that those are not
 * the message's own, as the zeros at the end of a cancel by order id are. A killed process leaves it where it died in a
 * write, which the kernel ends between two pages; it has acknowledged nothing of it. A machine that went down may have
 * lost the page after the fragment was acknowledged. Other damage is left for the replay to report.
 */
final class SegmentTail {
    private static final int PAGE = 4096;
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    private final MappedByteBuffer mapped;
    private final UnsafeBuffer frames;
    private int last;
    private int end;

    private SegmentTail(final MappedByteBuffer mapped, final int first) {
        this.mapped = mapped;
        frames = new UnsafeBuffer(mapped);
        last = first;
        end = first;
        while (end + HEADER <= frames.capacity() && FrameDescriptor.frameLength(frames, end) > 0) {
            last = end;
            end += BitUtil.align(Math.min(FrameDescriptor.frameLength(frames, end), frames.capacity() - end),
                FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    /** Where the whole fragments end, of which the first begins at an offset; a torn one is told and cut off. */
    static int end(final Path segment, final int first, final Runnable onCut) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            final MappedByteBuffer mapped = file.getChannel().map(FileChannel.MapMode.READ_ONLY, 0, file.length());
            try {
                final SegmentTail tail = new SegmentTail(mapped, first);
                return tail.isTorn() ? tail.cut(file, onCut) : tail.end;
            } finally {
                IoUtil.unmap(mapped);
            }
        }
    }

    private int cut(final RandomAccessFile file, final Runnable onCut) throws IOException {
        onCut.run();
        file.setLength(last);
        file.setLength(frames.capacity());
        file.getFD().sync();
        return last;
    }

    /** Of padding only the header is recorded. */
    private boolean isTorn() {
        return reachesAnEmptyPage() && !FrameDescriptor.isPaddingFrame(frames, last) && !hasItsChecksum();
    }

    private boolean reachesAnEmptyPage() {
        return IntStream.iterate((last / PAGE + 1) * PAGE, page -> page < end, page -> page + PAGE)
            .anyMatch(page -> IntStream.range(page, Math.min(page + PAGE, end)).allMatch(i -> frames.getByte(i) == 0));
    }

    /** The archive keeps it in place of the session's id. */
    private boolean hasItsChecksum() {
        final CRC32C checksum = new CRC32C();
        checksum.update(mapped.slice(last + HEADER, end - last - HEADER));
        return (int) checksum.getValue() == FrameDescriptor.frameSessionId(frames, last);
    }
}
