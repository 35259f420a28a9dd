package io.everbook.site.protocol;

import io.everbook.client.history.Lineage;

import java.util.stream.Stream;

/** Tracks whether this site may have forgotten votes or log entries, and whose {@code site.acceptLostTail} counts. */
final class DiskTrust {
    private static final String FILE = "incomplete";
    private static final String SPENT_FILE = "lost-tail-spent";

    private final SiteView view;
    private final Ports.Disk disk;
    private Trust trust = Trust.INTACT;
    private boolean isNew;
    private boolean isUndecided;
    private int spent;

    DiskTrust(final SiteView view) {
        this.view = view;
        disk = view.ports.disk();
    }

    /** Call it first, because the log's files are created again if they are missing. */
    void checkLogFiles() {
        reload();
        if (hasLostLogFiles()) {
            lower(Trust.LOST);
        }
    }

    /** Stores what the directory reveals before that evidence is gone. */
    void start() {
        checkForCopy();
        if (disk.hasLostUnsyncedLog()) {
            lower(Trust.POWER_CUT);
        }
        if (hasLostLog()) {
            lower(Trust.LOST);
        }
        disk.claim();
        isNew = view.history().number() == 0 && !disk.hasLog()
            && (view.isMember(view.self) || disk.read(History.FILE).isEmpty());
        isUndecided = isNew;
        final String bits = disk.read(SPENT_FILE);
        spent = bits.matches("[01]{1,32}") ? Integer.parseUnsignedInt(bits, 2) : 0;
    }

    /** Any other content of the file, such as the boot id that older builds write, stands for a power cut. */
    void reload() {
        final String text = disk.read(FILE);
        trust = text.isEmpty() ? Trust.INTACT
            : Stream.of(Trust.COPIED, Trust.LOST).filter(each -> each.name().equals(text)).findAny()
                .orElse(Trust.POWER_CUT);
    }

    void update() {
        if (isUndecided && (view.end.sequence() > 0 || Stream.of(view.heard).anyMatch(this::hasHistory))) {
            markLost();
        }
        int next = spentAfter(spent, view.self, view.settings.acceptsLostTail(), trust);
        for (final Beacon peer : view.current) {
            next = spentAfter(next, peer.site(), peer.recovery().acceptsLostTail(), peer.recovery().trust());
        }
        if (next != spent) {
            spent = next;
            disk.write(SPENT_FILE, next == 0 ? "" : Integer.toBinaryString(next));
        }
    }

    /** Compares the end of a member's log with what the sites remember, before the member votes. */
    void onLogEnd(final LogPosition logEnd) {
        if (trust == Trust.INTACT && view.positions.hasPassed(logEnd)) {
            lower(logEnd.position() == 0 ? Trust.LOST : Trust.COPIED);
        }
    }

    /**
     * A standby gains a vote by a move from its own generation, or by its own promotion. If it hears that it gained one
     * after a promotion that its disk does not record, that disk is out of date, even though it has followed a leader.
     */
    void beforeAdoption(final History next, final boolean isPromised) {
        if (!isPromised && hasForgottenPromotion(next)) {
            markLost();
        }
    }

    /** A site cannot have voted in a generation that it was promised, or that its disk did not know at a power cut. */
    void afterAdoption(final boolean isPromised) {
        if (isPromised || trust == Trust.POWER_CUT) {
            restore();
        }
    }

    /** Stores that the site's data is gone, so that a log copied afterwards cannot pass for its own. */
    void markLost() {
        isUndecided = false;
        lower(Trust.LOST);
    }

    /** The member is about to vote. */
    void onAdmitted() {
        if (trust != Trust.INTACT) {
            view.positions.onCovered();
        }
        restore();
    }

    /** Nothing that the site may have forgotten matters any more. */
    void restore() {
        isUndecided = false;
        if (trust != Trust.INTACT) {
            disk.write(FILE, "");
            trust = Trust.INTACT;
        }
    }

    Trust trust() {
        return trust;
    }

    Beacon.Recovery describe(final long proposal, final long promise) {
        return new Beacon.Recovery(trust, isNew, view.settings.acceptsLostTail(), spent, proposal, promise);
    }

    private boolean hasForgottenPromotion(final History next) {
        final Lineage.Link first = next.lineage().after(view.history().number());
        return first != null && !first.isPlanned()
            && !view.isMember(view.self) && view.membersOf(next).contains(view.self);
    }

    private void checkForCopy() {
        if (disk.isCopy()) {
            lower(Trust.COPIED);
        }
    }

    private boolean hasLostLogFiles() {
        return isLaterMember() && view.positions.isStored() && disk.logGeneration() == 0;
    }

    /** A member has at least the records from before its generation, and gets the later ones from a log. */
    private boolean hasLostLog() {
        return isLaterMember() && !disk.hasLog() && (view.end.sequence() == 0 || hasRecordsOfThisGeneration());
    }

    private boolean hasRecordsOfThisGeneration() {
        return view.end.generation() == view.history().number();
    }

    /** In the first generation, a member without a log counts as new. */
    private boolean isLaterMember() {
        return view.history().number() > 0 && view.isMember(view.self);
    }

    private boolean hasHistory(final Peers.Received heard) {
        final Beacon peer = heard.beacon();
        return peer.history().number() > 0 || peer.recovery().trust() == Trust.LOST
            || view.isMember(peer.site()) && !peer.recovery().isNew() || peer.sequence() > 0;
    }

    /** The other sites remember a setting that was left in the file, because a lost disk cannot. */
    private int spentAfter(final int before, final int site, final boolean isSet, final Trust ofSite) {
        if (!isSet) {
            return before & ~SiteIds.bit(site);
        }
        return view.heardLeader != Beacon.NONE && ofSite == Trust.INTACT ? before | SiteIds.bit(site) : before;
    }

    private void lower(final Trust to) {
        trust = trust == Trust.INTACT || trust == to ? to : Trust.LOST;
        disk.write(FILE, trust.name());
    }
}
