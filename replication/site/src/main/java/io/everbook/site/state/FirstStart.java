package io.everbook.site.state;

import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;

import java.util.List;

/**
 * Tracks the wait of a new exchange for the first report of every member. The last report selects the initial logic
 * version. Clients are not admitted until then, because they would act at version 1. Thread safe.
 */
public final class FirstStart {
    private static final long OVER = -1;

    private volatile List<SiteMember> members = List.of();
    private volatile long reported = OVER;

    FirstStart() {
    }

    /** Takes the members to wait for. A site that is set to start at version 1 waits for none. */
    public void configure(final SiteConfig config) {
        members = config.initialLogicVersion() > 1 ? config.members() : List.of();
    }

    /** Publishes the engine's bit set of the members that have reported, which is -1 once the wait is over. */
    public void onReports(final long bits) {
        if (reported != bits) {
            reported = bits;
        }
    }

    /** Whether clients must wait. */
    public boolean isWaiting() {
        return reported != OVER && !members.isEmpty();
    }

    /** Whether the exchange is waiting for the report of this member. */
    public boolean awaits(final int member) {
        return isWaiting() && (reported >>> member & 1) == 0;
    }

    /** Why the site is not ready, or an empty string. */
    String reason() {
        return isWaiting() ? "a new exchange opens when every member has joined; waiting for "
            + Roster.names(members.stream().filter(member -> awaits(member.id())).toList()) : "";
    }
}
