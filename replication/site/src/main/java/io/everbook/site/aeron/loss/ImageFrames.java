package io.everbook.site.aeron.loss;

import io.aeron.logbuffer.LogBufferDescriptor;

/**
 * Tracks the frame boundaries in one image to reject overlapping frames. Aeron's driver copies a packet to the offset
 * that it claims, so a subscriber could otherwise read payload bytes as a frame length.
 *
 * <p>Two bitmaps, with one bit per 32 bytes, mark occupied space and frame starts. They cover the range that the driver
 * accepts: half a term from the position in its last status message. They also show the image's gaps. Used by the
 * driver's receiver; it does not allocate.
 */
public final class ImageFrames {
    private static final int CELL_SHIFT = 5;
    private static final int WORD_SHIFT = 6;
    private static final int WORD_MASK = Long.SIZE - 1;

    private final int initialTermId;
    private final int positionBits;
    private final int cells;
    private final long[] taken;
    private final long[] starts;
    private long first;
    /** The cells of the last padding that reached beyond what was accepted, which the bitmaps could not mark. */
    private long overhangFrom;
    private long overhangTo;

    /** Starts at the position that the setup frame of the image names. */
    public ImageFrames(final int termLength, final int initialTermId, final int termId, final int termOffset) {
        this.initialTermId = initialTermId;
        positionBits = LogBufferDescriptor.positionBitsToShift(termLength);
        cells = termLength >> CELL_SHIFT + 1;
        taken = new long[cells >> WORD_SHIFT];
        starts = new long[cells >> WORD_SHIFT];
        first = position(termId, termOffset) >> CELL_SHIFT;
    }

    /** The length of a term in bytes. */
    public int termLength() {
        return 1 << positionBits;
    }

    /** Converts a term and an offset to a position in the stream. */
    public long position(final int termId, final int termOffset) {
        return LogBufferDescriptor.computePosition(termId, termOffset, positionBits, initialTermId);
    }

    /** The first position that the driver accepts. */
    public long start() {
        return first << CELL_SHIFT;
    }

    /** The term that holds a position. */
    public int termId(final long position) {
        return LogBufferDescriptor.computeTermIdFromPosition(position, positionBits, initialTermId);
    }

    /** The offset of a position in its term. */
    public int termOffset(final long position) {
        return (int) position & termLength() - 1;
    }

    /** Whether this is the first position that the driver accepts. */
    public boolean startsAt(final int termId, final int termOffset) {
        return position(termId, termOffset) >> CELL_SHIFT == first;
    }

    /** The driver's status message has named this position: what lies before it is no more accepted. */
    public void onStatusMessage(final int termId, final int termOffset) {
        final long next = position(termId, termOffset) >> CELL_SHIFT;
        final long end = Math.min(next, first + cells);
        for (long cell = first; cell < end; cell = nextWord(cell)) {
            taken[word(cell)] &= ~bits(cell, end);
            starts[word(cell)] &= ~bits(cell, end);
        }
        first = next;
    }

    /** Whether the driver will do more with a packet than count it. */
    public boolean accepts(final long position, final int length) {
        return position >= first << CELL_SHIFT && position + length <= first + cells << CELL_SHIFT;
    }

    /** Whether a frame has been reserved at a position inside of what is accepted. */
    public boolean hasFrameAt(final long position) {
        return isSet(starts, position >> CELL_SHIFT);
    }

    /**
     * Reserves the range of a frame.
     *
     * @param position of the frame in the stream, inside of what is accepted.
     * @param length aligned; padding may reach beyond what is accepted.
     * @return whether the place was free, or held a frame of the same extent.
     */
    public boolean take(final long position, final int length) {
        final long from = position >> CELL_SHIFT;
        final long to = Math.min(from + (length >> CELL_SHIFT), first + cells);
        final int already = count(taken, from, to);
        if (already == 0) {
            for (long cell = from; cell < to; cell = nextWord(cell)) {
                taken[word(cell)] |= bits(cell, to);
            }
            starts[word(from)] |= 1L << from;
            if (from + (length >> CELL_SHIFT) > to) {
                overhangFrom = to;
                overhangTo = from + (length >> CELL_SHIFT);
            }
            return true;
        }
        return already == to - from && isSet(starts, from) && count(starts, from, to) == 1 && isEdge(to);
    }

    /** Returns the first position of a range that the driver still waits for, or the end of the range. */
    long nextMissing(final long from, final long to) {
        final long end = to >> CELL_SHIFT;
        final long cell = find(-1L, Math.max(from >> CELL_SHIFT, first), end);
        return (cell >= overhangFrom && cell < overhangTo ? find(-1L, overhangTo, end) : cell) << CELL_SHIFT;
    }

    /** Returns where the gap at a position ends: at the next frame, the end of the term or the limit. */
    long endOfGap(final long position, final long limit) {
        final long end = Math.min(limit, position - termOffset(position) + termLength());
        return find(0, position >> CELL_SHIFT, end >> CELL_SHIFT) << CELL_SHIFT;
    }

    /** Returns the first cell whose bit differs from those of the pattern, or the end. */
    private long find(final long pattern, final long from, final long end) {
        for (long cell = from; cell < end; cell = nextWord(cell)) {
            final long found = (taken[word(cell)] ^ pattern) & bits(cell, end);
            if (found != 0) {
                return (cell & ~WORD_MASK) + Long.numberOfTrailingZeros(found);
            }
        }
        return end;
    }

    private boolean isEdge(final long cell) {
        return cell == first + cells || !isSet(taken, cell) || isSet(starts, cell);
    }

    private boolean isSet(final long[] row, final long cell) {
        return (row[word(cell)] & 1L << cell) != 0;
    }

    private int count(final long[] row, final long from, final long to) {
        int count = 0;
        for (long cell = from; cell < to; cell = nextWord(cell)) {
            count += Long.bitCount(row[word(cell)] & bits(cell, to));
        }
        return count;
    }

    private int word(final long cell) {
        return ((int) cell & cells - 1) >> WORD_SHIFT;
    }

    private static long nextWord(final long cell) {
        return (cell | WORD_MASK) + 1;
    }

    /** Those of the cell's word, from the cell on, that lie before an end. */
    private static long bits(final long cell, final long end) {
        final long fromCell = -1L << cell;
        return end >= nextWord(cell) ? fromCell : fromCell & ~(-1L << end);
    }
}
