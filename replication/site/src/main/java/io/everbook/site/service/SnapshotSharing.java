package io.everbook.site.service;

import io.everbook.api.internal.Feature;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.site.PeerStatus;
import io.everbook.site.SnapshotRule;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Decides from the members' statuses which of them writes snapshots for the others (design rule 9). Members need not
 * agree: one that expects a snapshot in vain computes it itself. Stateless.
 */
final class SnapshotSharing {
    /** Metric: a fingerprint of what must be equal among members that share snapshots, or 0 if the site does not. */
    static final String TERMS = "snapshotTerms";
    /** Metric: the sequence of the snapshot that the site is writing or has written for the others. */
    static final String PROMISED = "snapshotPromised";
    /** Metric: the sequence of the newest snapshot that both of the site's engines agree on. */
    static final String OFFERED = "snapshotOffered";
    /** There is no writer: every site computes its own snapshots. */
    static final int NONE = -1;
    /** Limits the traffic, and the time for which the writer's service thread hashes the state. */
    static final long MAX_BYTES = 32L << 20;

    /** What a member does about a snapshot that it expects from the writer. */
    enum Step { WAIT, FETCH, COMPUTE }

    private SnapshotSharing() {
    }

    /** Members with different intervals take snapshots at different sequences. */
    static long terms(final SnapshotRule rule, final int maxLogicVersion) {
        return !rule.share() ? 0 : 1 + Integer.toUnsignedLong(
            Objects.hash(rule.intervalMs(), maxLogicVersion, MessageHeaderEncoder.SCHEMA_VERSION));
    }

    /** Each site loads its own copy of a custom risk policy, so each must test that its snapshots restore it. */
    static boolean allows(final MatchingEngine engine) {
        return Feature.SHARED_SNAPSHOTS.isIn(engine.logicVersion()) && engine.riskPolicy() == null;
    }

    /**
     * Chooses the follower with the highest id, provided that the other members can commit while it hashes its state.
     *
     * @param peers all other members if they are ready, and otherwise none.
     * @param bytes the size of the previous snapshot, or 0 if there is none.
     */
    static int writer(
        final int self, final boolean leads, final long terms, final List<PeerStatus> peers, final long bytes) {
        if (terms == 0 || bytes == 0 || bytes > MAX_BYTES || peers.size() < 2
            || peers.stream().anyMatch(peer -> metric(peer, TERMS) != terms)
            || peers.stream().filter(PeerStatus::leads).count() != (leads ? 0 : 1)) {
            return NONE;
        }
        return IntStream.concat(IntStream.of(leads ? NONE : self),
            peers.stream().filter(peer -> !peer.leads()).mapToInt(PeerStatus::member)).max().orElseThrow();
    }

    /** A writer promises a snapshot before its status shows that sequence, so a missing promise is final. */
    static Step step(final List<PeerStatus> peers, final int writer, final long sequence) {
        for (final PeerStatus peer : peers) {
            if (peer.member() == writer && metric(peer, OFFERED) == sequence) {
                return Step.FETCH;
            }
            if (peer.member() == writer && (peer.sequence() < sequence || metric(peer, PROMISED) == sequence)) {
                return Step.WAIT;
            }
        }
        return Step.COMPUTE;
    }

    private static long metric(final PeerStatus peer, final String name) {
        return peer.figures().getOrDefault(name, 0L);
    }
}
