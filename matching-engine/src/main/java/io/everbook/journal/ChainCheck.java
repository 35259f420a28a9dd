package io.everbook.journal;

import io.everbook.format.CompactCodec;
import org.agrona.DirectBuffer;

/** Checks that bytes are a valid successor of the previous record, by lengths, sequence and chained checksum. */
final class ChainCheck {
    private final CompactCodec codec = new CompactCodec();
    private final RecordView record = new RecordView();
    private long sequence;
    private long chain;
    private boolean chainKnown;

    /**
     * Begins behind a record.
     *
     * @param chain its checksum.
     * @param chainKnown whether that is known; if not, the next record's checksum is taken as it is.
     */
    ChainCheck(final long sequence, final long chain, final boolean chainKnown) {
        this.sequence = sequence;
        this.chain = chain;
        this.chainKnown = chainKnown;
    }

    long sequence() {
        return sequence;
    }

    long chain() {
        return chain;
    }

    /** Advances if the off-heap buffer holds the next record, in either stored format. */
    boolean follows(final DirectBuffer buffer, final int offset, final int length) {
        if (record.wrapStored(buffer.addressOffset() + offset, length, codec) != null
            || RecordCheck.form(record, sequence + 1) != null
            || chainKnown && RecordCheck.checksum(record, chain) != null) {
            return false;
        }
        sequence++;
        chain = record.checksum();
        chainKnown = true;
        return true;
    }

    long timeNs() {
        return record.timeNs();
    }
}
