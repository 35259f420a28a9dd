package io.everbook.site.lifecycle;

import io.everbook.logging.Log;
import io.everbook.site.journal.LocalJournal;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.Ports;
import io.everbook.site.protocol.SiteProtocol;
import io.everbook.site.service.SiteResources;

import java.util.concurrent.TimeUnit;

/** Puts what the state machine reports into the site's status and output. Used by the protocol thread. */
final class ProtocolReporter implements Ports.Observer {
    private static final Log LOGGER = Log.of(ProtocolReporter.class);
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(2);

    private final SiteResources site;
    private final LocalJournal journal;
    private long printedNs;

    ProtocolReporter(final SiteResources site, final LocalJournal journal) {
        this.site = site;
        this.journal = journal;
    }

    @Override
    public void onTransition(final SiteProtocol.State from, final SiteProtocol.State to, final String reason) {
        printedNs = System.nanoTime();
        if (to.isFinal()) {
            site.state.notReady(reason);
            LOGGER.warn(reason);
        } else {
            site.reporter.log("state=" + to + " was " + from + ": " + reason);
        }
    }

    @Override
    public void onEvent(final String text) {
        site.reporter.log(text);
    }

    @Override
    public void onWaiting(final String what, final boolean isOutage) {
        site.state.outage(isOutage ? what : "");
        if (!what.isEmpty() && !site.state.standing().state().votes() && System.nanoTime() - printedNs > REPEAT_NS) {
            printedNs = System.nanoTime();
            site.reporter.log("role=STARTING waiting for " + what);
        }
    }

    @Override
    public void onFork(final String description) {
        site.state.fork(description.isEmpty() ? "" : "FORK: " + description);
        if (!description.isEmpty()) {
            LOGGER.warn("FORK: " + description);
        }
    }

    @Override
    public void onCopying(final int source, final Beacon furthest, final boolean isCaughtUp, final String notReady) {
        journal.report(source, furthest, isCaughtUp, notReady);
    }
}
