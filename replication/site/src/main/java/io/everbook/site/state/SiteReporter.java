package io.everbook.site.state;

import io.everbook.logging.Log;
import io.everbook.site.protocol.Beacon;

/**
 * Logs one line for each change of a site's state, for operators and scripts:
 * <pre>
 * SITE name member=0 role=LEADER epoch=3 sequence=1042 ready=true
 * SITE name member=0 role=LEADER epoch=3 sequence=1042 ready=false why: its clock is …
 * READY name member=0 role=LEADER epoch=3 sequence=1042
 * CAUGHT_UP name member=0 role=LEADER epoch=3 sequence=1042
 * </pre>
 *
 * <p>{@code READY} is logged once, when the site first leads or follows a leader. {@code CAUGHT_UP} is logged once,
 * when it has caught up with the leader. With MEMORY_QUORUM, the loss of another member before a returning member has
 * caught up can lose acknowledged commands.
 */
public final class SiteReporter {
    private final String site;
    private final Log out;
    private final Runnable onReady;
    private int role = RoleProbe.STARTING;
    private long epoch = -1;
    private String notReady = "starting";
    private boolean ready;
    private boolean caughtUp;
    private boolean isVersionChecked;

    /** Creates a reporter that logs to {@code out}, and runs {@code onReady} before its READY line. */
    public SiteReporter(final String name, final int member, final Log out, final Runnable onReady) {
        site = name + " member=" + member;
        this.out = out;
        this.onReady = onReady;
    }

    /** Logs one {@code SITE} line. */
    public void log(final String text) {
        out.info("SITE " + site + ' ' + text);
    }

    /** Prints changes of role and readiness, and returns the amount of work done. */
    public int update(final int newRole, final boolean settled, final SiteState state) {
        final SiteState.Moment moment = state.read();
        final String reason = whyNotReady(newRole, state.notReady());
        final boolean same = newRole == role && (moment.epoch() == epoch || !settled) && reason.equals(notReady);
        if (!same) {
            role = newRole;
            epoch = moment.epoch();
            notReady = reason;
            log(line(moment) + (reason.isEmpty() ? " ready=true" : " ready=false why: " + reason));
        }
        if (settled && !ready) {
            ready = true;
            onReady.run();
            once("READY", moment);
        }
        if (ready && !caughtUp && state.caughtUp()) {
            caughtUp = true;
            once("CAUGHT_UP", moment);
        }
        if (caughtUp && reason.isEmpty() && !isVersionChecked) {
            isVersionChecked = true;
            warnIfOutdated(state.logicVersion(), state.maxLogicVersion());
        }
        return same ? 0 : 1;
    }

    private void warnIfOutdated(final int present, final int newest) {
        if (present < newest) {
            out.warn("logic version " + present + " is outdated: this site supports version " + newest
                + "; run 'everbook upgrade commit' when all sites, gateways and clients are upgraded");
        }
    }

    /** Another thread publishes the readiness, which is therefore out of date when a site has just stopped voting. */
    private static String whyNotReady(final int role, final String published) {
        return role == RoleProbe.STARTING && published.isEmpty() ? "stopping or changing its role" : published;
    }

    private void once(final String what, final SiteState.Moment moment) {
        out.info(what + ' ' + site + ' ' + line(moment));
    }

    private String line(final SiteState.Moment moment) {
        return "role=" + Beacon.roleName(role) + " epoch=" + moment.epoch() + " sequence=" + moment.sequence();
    }
}
