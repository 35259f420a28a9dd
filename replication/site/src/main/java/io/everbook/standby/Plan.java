package io.everbook.standby;

import io.everbook.api.EverbookException;

/**
 * A {@link SiteChange} resolved against the current list of sites.
 *
 * @param coming the sites to add, with their new addresses.
 * @param leaving the sites to remove, without those that only change their address.
 * @param members the voting members after the change.
 * @param keeps whether the removed sites remain as standbys.
 */
record Plan(SiteSet coming, SiteSet leaving, SiteSet members, boolean keeps) {
    /** The members that remain throughout the change, and must stay healthy during it. */
    SiteSet staying() {
        return members.without(coming);
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
