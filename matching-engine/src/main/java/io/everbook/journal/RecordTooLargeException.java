package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;

/**
 * A record does not fit the journal's blocks. Only logic versions before 7 can produce such a record.
 *
 * @hidden
 */
@Internal
public final class RecordTooLargeException extends EverbookException {
    private static final long serialVersionUID = 1;

    RecordTooLargeException(final long sequence, final int length, final long blockSize) {
        super("record " + sequence + " not appended, it has " + length + " bytes: a record is limited to a quarter of"
            + " blockSize=" + blockSize + ". Upgrade to logic version 7, which limits records to 4 MiB");
    }
}
