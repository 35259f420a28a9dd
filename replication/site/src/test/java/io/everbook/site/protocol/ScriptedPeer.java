package io.everbook.site.protocol;

import java.util.Map;

/** Another site as a {@link ScriptedSite} sees it: the values of its next beacon. */
final class ScriptedPeer {
    History history;
    SiteIds.Version list = new SiteIds.Version(0, 0);
    boolean isListed = true;
    long delayNs;
    boolean echoes = true;
    long agreement;
    RecordId last;
    long logPosition;
    long logEnd;
    long synced;
    long commitPosition;
    long term;
    RecordId safe = RecordId.NONE;
    int role = Beacon.FOLLOWER;
    int hops = Beacon.NONE;
    int leader = Beacon.NONE;
    Beacon.Want want = Beacon.Want.NOTHING;
    int called;
    Trust trust = Trust.INTACT;
    boolean isNew;
    boolean acceptsLostTail;
    int spent;
    long proposal;
    long promise;
    Beacon.Right right = Beacon.Right.NOTHING;
    Beacon.Clock clock = Beacon.Clock.UNKNOWN;
    Map<Integer, LogPosition> remembered = Map.of();

    private final int id;

    ScriptedPeer(final int id, final History history, final long sequence) {
        this.id = id;
        this.history = history;
        isNew = sequence == 0;
        holds(sequence);
    }

    ScriptedPeer holds(final long sequence) {
        last = new RecordId(sequence, ScriptedSite.checksum(sequence));
        logPosition = sequence * ScriptedSite.RECORD_LENGTH;
        logEnd = logPosition;
        return this;
    }

    ScriptedPeer hasSynced(final long sequence) {
        synced = sequence;
        return holds(Math.max(sequence, last.sequence()));
    }

    ScriptedPeer in(final History other) {
        history = other;
        return this;
    }

    ScriptedPeer with(final Trust other) {
        trust = other;
        return this;
    }

    ScriptedPeer follows(final int site) {
        leader = site;
        hops = site == Beacon.NONE ? Beacon.NONE : 0;
        return this;
    }

    ScriptedPeer leads() {
        return follows(id);
    }

    Beacon beacon() {
        return new Beacon(id, history, list, agreement,
            new Beacon.Position(last, new LogPosition(term, logPosition), synced, new LogPosition(term, commitPosition),
                new LogPosition(term, logEnd), safe), role, hops, leader, want,
            called, new Beacon.Recovery(trust, isNew, acceptsLostTail, spent, proposal, promise), right, clock,
            remembered);
    }
}
