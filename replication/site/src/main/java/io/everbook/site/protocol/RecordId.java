package io.everbook.site.protocol;

/**
 * Names a record in every history, because its checksum covers all records before it.
 *
 * @param checksum 0 if it is unknown, as in the beacons of an older build.
 */
public record RecordId(long sequence, long checksum) {
    /** Precedes the first record. */
    public static final RecordId NONE = new RecordId(0, 0);
}
