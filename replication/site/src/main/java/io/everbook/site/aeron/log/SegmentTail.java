package io.everbook.site.aeron.log;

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
 * Finds the end of the intact data in the last segment of a recording.
 *
 * <p>The last fragment is torn if it extends into a page of zeros and its checksum is wrong. The checksum is needed
 * because some messages, such as a cancel by order id, end in zeros. A process that is killed during a write leaves
 * such a fragment, but has not acknowledged it. After a machine failure, the lost page may belong to an acknowledged
 * fragment. The replay reports any other damage.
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

    /** Returns the end of the intact fragments from an offset. A torn fragment is reported and truncated. */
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
