package io.everbook.standby;

import io.everbook.api.EverbookException;

/**
 * What a {@link SiteChange} comes to.
 *
 * @param coming  at the addresses that they are to have.
 * @param leaving without those that only move.
 * @param members those that vote in the end.
 * @param keeps   whether the leaving stay as standbys.
 */
record Plan(SiteSet coming, SiteSet leaving, SiteSet members, boolean keeps) {
    /** The members that are there all the way, and so must be well all the way. */
    SiteSet staying() {
        return members.without(coming);
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
