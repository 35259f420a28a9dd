package io.everbook.site.health;

import io.everbook.api.internal.Feature;
import io.everbook.site.SiteConfig;
import io.everbook.site.generation.SafeMarkCommand;
import io.everbook.site.inquiry.SystemSession;
import io.everbook.site.state.SiteState;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reports this site's checksums through the log, so that all sites can compare them (design rule 11). Each report also
 * names one of the site's policies in turn. A report is sent at the configured interval if there is anything new.
 * Reports can be lost, so any change causes all policies to be reported again. Not thread safe.
 */
final class SiteReports {
    private static final long DISK_RESEND_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final SiteConfig config;
    private final SiteState state;
    private final SystemSession session;
    private final List<Integer> policies;
    private long nextNs = System.nanoTime();
    private long nextDiskNs = nextNs;
    private long reportedWork = -1;
    private long reportedHash = -1;
    private long reportedNs;
    private int reportedVersion;
    private int policiesLeft;
    private int turn;
    private boolean connected;

    SiteReports(final SiteConfig config, final SiteState state, final SystemSession session) {
        this.config = config;
        this.state = state;
        this.session = session;
        policies = config.engine().policyHashes();
    }

    /**
     * Keeps the connection, and reports what is due.
     *
     * @param nowNs         of the monotonic clock.
     * @param isLeaderKnown whether there is a leader to connect to.
     * @param isMoving      whether the leadership moves, which a report would disturb.
     */
    void poll(final long nowNs, final boolean isLeaderKnown, final boolean isMoving) {
        final boolean newly = !connected;
        connected = session.poll(nowNs, isLeaderKnown);
        if (connected && !isMoving) {
            sendMark();
            reportDisk(nowNs);
        }
        // Logic version 1, under which a new exchange receives its first reports, does not record policies.
        final int version = state.logicVersion();
        final boolean startsOver = newly || !policies.isEmpty() && version != reportedVersion;
        final boolean news = startsOver || config.divergenceIntervalNs() > 0 && isNews();
        final boolean due = startsOver || (news || policiesLeft > 0) && nowNs - nextNs >= 0 || isAwaited(nowNs);
        if (connected && !isMoving && due && session.report(state.read(), state, policy())) {
            reportedWork = state.lastWork();
            reportedHash = state.hashed().sequence();
            nextNs = nowNs + config.divergenceIntervalNs();
            reportedNs = nowNs;
            reportedVersion = version;
            policiesLeft = (news ? policies.size() : policiesLeft) - 1;
            turn++;
        } else if (newly) {
            connected = false;
        }
    }

    /** Safe marks share this connection, because clients may have taken all others. */
    private void sendMark() {
        final SafeMarkCommand mark = state.takeMark();
        if (mark != null) {
            session.send(mark.command(config.engine().partition()));
        }
    }

    /** The report is repeated until this site's own engine shows it. */
    private void reportDisk(final long nowNs) {
        if (Feature.DISK_REPORTS.isIn(state.logicVersion()) && state.disk().needsReport(config.member())
            && nowNs - nextDiskNs >= 0 && session.reportDisk(state.disk().missingBytes())) {
            nextDiskNs = nowNs + DISK_RESEND_NS;
        }
    }

    private boolean isNews() {
        return state.lastWork() != reportedWork || state.hashed().sequence() != reportedHash;
    }

    /** A lost first report would keep a new exchange closed. */
    private boolean isAwaited(final long nowNs) {
        return state.firstStart().awaits(config.member()) && nowNs - reportedNs >= TimeUnit.SECONDS.toNanos(1);
    }

    private int policy() {
        return policies.isEmpty() ? 0 : policies.get(turn % policies.size());
    }
}
