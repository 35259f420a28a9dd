package io.everbook.site.protocol;

import java.util.concurrent.TimeUnit;

/** Keeps a feed from a suitable source open while a site copies records, and reports its progress. */
final class FeedControl {
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long AVOID_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int ROUND_TRIPS_TO_A_FEED = 4;

    private final SiteView view;
    private final Ports.Journal journal;
    private final Sources sources;
    private Beacon.Want want = Beacon.Want.NOTHING;
    private int announced = Beacon.NONE;
    private int hops = Beacon.NONE;
    private long sequence;
    private long progressNs;
    private String trouble = "";
    private boolean isCaughtUp;
    private boolean isLeftBehind;

    FeedControl(final SiteView view) {
        this.view = view;
        journal = view.ports.journal();
        sources = new Sources(view.peers, view.self, view.settings.agreement(), view.settings.preferredSources().get());
        sequence = view.end.sequence();
    }

    void update() {
        if (sequence != view.end.sequence()) {
            sequence = view.end.sequence();
            progressNs = view.nowNs;
            trouble = "";
        }
        final boolean hasEnded = want.source() != Beacon.NONE && hasEnded();
        final Beacon source = sources.choose(want.source(), view.current, sequence, view.nowNs);
        final int site = source == null ? Beacon.NONE : source.site();
        if (hasEnded || site != want.source()) {
            if (site != announced && source != null) {
                announced = site;
                view.ports.observer().onEvent("source=" + view.name(site));
            }
            want = journal.openFeed(site);
            progressNs = view.nowNs;
        }
        final boolean isLive = source != null && sources.isLive(source) && trouble.isEmpty();
        isLeftBehind |= isLive && view.differsFrom(source.position().last());
        isCaughtUp |= isLive && !isLeftBehind && sequence >= source.sequence();
        hops = isLive && isCaughtUp ? source.hops() + 1 : Beacon.NONE;
        view.ports.observer().onCopying(site, view.furthest(), isCaughtUp,
            isLive ? isCaughtUp ? "" : "catching up with its source" : whyNotLive(source));
    }

    Beacon.Want want() {
        return want;
    }

    int hops() {
        return hops;
    }

    /** Whether a source that receives new records has shown that the history lacks this site's last records. */
    boolean isLeftBehind() {
        return isLeftBehind;
    }

    private boolean hasEnded() {
        final Peers.Received source = view.peers.of(want.source());
        progressNs = source.beacon().sequence() > sequence ? progressNs : view.nowNs;
        switch (journal.refusal()) {
            case NONE -> {
                if (view.nowNs - progressNs < TIMEOUT_NS + ROUND_TRIPS_TO_A_FEED * source.roundTripNs()) {
                    return false;
                }
                avoid("is not sending records");
            }
            case DELETED -> {
                if (sequence == 0) {
                    journal.copySnapshot(want.source());
                } else {
                    avoid("has deleted the records after " + sequence + ": start this site on an empty directory");
                }
            }
            case OTHER_CHAIN -> {
                isLeftBehind = source.beacon().hops() != Beacon.NONE;
                avoid("has different records up to sequence " + sequence + ": see everbook journal diff");
            }
            default -> { }
        }
        return true;
    }

    private void avoid(final String why) {
        trouble = view.name(want.source()) + " " + why;
        sources.avoid(want.source(), view.nowNs + AVOID_NS);
    }

    private String whyNotLive(final Beacon source) {
        for (final Beacon peer : view.current) {
            if (source == null && !peer.decidesAs(view.settings.agreement())) {
                return "its engine.* settings or its quarantine list differ from those of " + view.name(peer.site());
            }
        }
        if (view.current.isEmpty()) {
            return "no site responds: the other sites are down, do not list this site, or have a different cluster"
                + " secret";
        }
        return trouble.isEmpty() ? "no leader" : trouble;
    }
}
