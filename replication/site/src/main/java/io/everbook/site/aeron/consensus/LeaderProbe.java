package io.everbook.site.aeron.consensus;

import io.everbook.client.connection.HostNames;
import io.everbook.logging.Log;
import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteTimers;
import io.everbook.site.state.Roster;
import org.agrona.CloseHelper;
import org.agrona.collections.Int2ObjectHashMap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tells a failed leader from a paused one, so that a follower need not wait for the heartbeat timeout.
 *
 * <p>Each member listens on the TCP port with the number of its consensus port, and exchanges no data there. While a
 * heartbeat is late, a follower keeps opening connections to its leader. The leader's kernel accepts them during a
 * pause, refuses them if the process has ended, and is silent if the host is lost. Every peer is also probed once a
 * second, which shows whether its port can be reached at all.
 *
 * <p>A leader that steps aside refuses connections, so that its followers need no message from it.
 *
 * <p>A wrong verdict only makes this member canvass; see {@link PreVoteCheck}. The sockets have a thread of their own.
 */
public final class LeaderProbe implements AutoCloseable {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /**
     * A heartbeat may be late by this part of its timeout, and probes follow each other at half that time. The timeout
     * grows on an overloaded machine, so probes do not add to the load.
     */
    private static final int JITTER_DIVISOR = 25;
    /** Probes slow down with the age of the heartbeat, so that they cannot fill a paused leader's backlog. */
    private static final int SLOWDOWN = 6;
    private static final int BACKLOG = 1_024;

    private final Int2ObjectHashMap<Peer> peersById = new Int2ObjectHashMap<>();
    private final List<Attempt> attempts = new ArrayList<>();
    private final List<Peer> peers;
    private final Supplier<SiteTimers> timers;
    private final Runnable onFailure;
    private final Selector selector;
    private final Thread thread = new Thread(this::run, "leader-probe");
    private final String endpoint;
    private final Log errors;
    private volatile boolean isClosed;
    private volatile boolean refuses;
    private volatile Peer late;
    private volatile long lateSinceNs;
    private ServerSocketChannel listener;
    private long heartbeat;
    private long heartbeatNs;

    private static final class Peer {
        private final int id;
        private final String endpoint;
        /** Null until a probe has been accepted, which a site of an earlier release never does. */
        private volatile ProbeResults results;
        private long probedNs = System.nanoTime() - INTERVAL_NS;

        Peer(final SiteMember member) {
            id = member.id();
            endpoint = member.consensus();
        }
    }

    private record Attempt(Peer peer, SocketChannel socket, long sentNs) {
    }

    /**
     * Starts listening and probing.
     *
     * @param timers supplies the timeouts in force, on any thread.
     * @param onFailure is called on the probe's thread when a probe of a late leader fails.
     */
    public LeaderProbe(
        final Roster roster, final Supplier<SiteTimers> timers, final Runnable onFailure, final Log errors) {
        this.timers = timers;
        this.onFailure = onFailure;
        try {
            selector = Selector.open();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        peers = roster.peers().stream().map(Peer::new).toList();
        peers.forEach(peer -> peersById.put(peer.id, peer));
        endpoint = peers.isEmpty() ? null : SiteMember.find(roster.members(), roster.self()).consensus();
        this.errors = errors;
        listenUnlessRefusing();
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Returns whether the leader has failed. The consensus module's thread calls it in every duty cycle.
     *
     * @param leader the leader's id, or -1 unless this site follows or joins one.
     * @param lastHeartbeat any value that changes with each heartbeat.
     */
    boolean isLost(final int leader, final long lastHeartbeat, final long nowNs) {
        if (leader < 0 || lastHeartbeat != heartbeat) {
            heartbeat = lastHeartbeat;
            heartbeatNs = nowNs;
        }
        final SiteTimers inForce = timers.get();
        final boolean isLate = nowNs - heartbeatNs > inForce.heartbeatIntervalNs() + jitterNs(inForce);
        final Peer peer = isLate ? peersById.get(leader) : null;
        final ProbeResults results = peer == null ? null : peer.results;
        if (results == null) {
            if (late != null) {
                late = null;
            }
            return false;
        }
        if (late == null) {
            lateSinceNs = heartbeatNs;
            late = peer;
            selector.wakeup();
        }
        return results.showLoss(heartbeatNs, nowNs, inForce);
    }

    /** Returns 1 for each peer that accepts probes and 0 for each other, by id. Any thread may call it. */
    public Map<String, Long> reached() {
        return peers.stream().collect(Collectors.toMap(peer -> Integer.toString(peer.id), peer -> {
            final ProbeResults results = peer.results;
            return results != null && results.failures() < ProbeResults.TIMEOUTS ? 1L : 0L;
        }));
    }

    private static long jitterNs(final SiteTimers inForce) {
        return inForce.heartbeatTimeoutNs() / JITTER_DIVISOR;
    }

    /** Closes the port or opens it again. Any thread may call it. */
    public void refuse(final boolean isSteppingAside) {
        if (refuses != isSteppingAside) {
            refuses = isSteppingAside;
            selector.wakeup();
        }
    }

    private void listenUnlessRefusing() {
        if (refuses) {
            CloseHelper.quietClose(listener);
            listener = null;
        } else if (listener == null && endpoint != null) {
            listen();
        }
    }

    private void listen() {
        try {
            listener = ServerSocketChannel.open();
            listener.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(IpEndpoint.address(endpoint), BACKLOG)
                .configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        } catch (final IOException ex) {
            errors.warn("cannot listen on the TCP port " + endpoint + " (" + ex.getMessage()
                + "), so the other members will notice a crash of this site only after the heartbeat timeout");
        }
    }

    private void run() {
        while (!isClosed) {
            try {
                listenUnlessRefusing();
                final long waitNs = Math.min(probe(System.nanoTime()), expire(System.nanoTime()));
                selector.select(this::onReady, Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNs)));
            } catch (final IOException | UncheckedIOException outOfDescriptors) {
                LockSupport.parkNanos(RETRY_NS);
            }
        }
        attempts.forEach(attempt -> CloseHelper.quietClose(attempt.socket()));
        CloseHelper.quietCloseAll(listener, selector);
    }

    /** Sends the probes that are due, and returns the time until the next one. */
    private long probe(final long nowNs) throws IOException {
        long waitNs = INTERVAL_NS;
        for (final Peer peer : peers) {
            if (nowNs - peer.probedNs >= intervalNs(peer, nowNs)) {
                peer.probedNs = nowNs;
                connect(new Attempt(peer, SocketChannel.open(), nowNs));
            }
            waitNs = Math.min(waitNs, peer.probedNs + intervalNs(peer, nowNs) - nowNs);
        }
        return waitNs;
    }

    private long intervalNs(final Peer peer, final long nowNs) {
        if (peer == late) {
            return Math.max(jitterNs(timers.get()) / 2, (nowNs - lateSinceNs) / SLOWDOWN);
        }
        final ProbeResults results = peer.results;
        return results != null && results.mayBePacketLoss() ? RETRY_NS : INTERVAL_NS;
    }

    private void connect(final Attempt attempt) {
        attempts.add(attempt);
        try {
            // Closing then resets the connection, which leaves no socket in TIME_WAIT.
            attempt.socket().setOption(StandardSocketOptions.SO_LINGER, 0).configureBlocking(false);
            if (attempt.socket().connect(HostNames.SYSTEM.socketAddress(attempt.peer().endpoint))) {
                onAccepted(attempt);
            } else {
                attempt.socket().register(selector, SelectionKey.OP_CONNECT, attempt);
            }
        } catch (final IOException ex) {
            onFailed(attempt, ex instanceof ConnectException);
        }
    }

    /** Ends the probes that have timed out, and returns the time until the next one does. */
    private long expire(final long nowNs) {
        while (!attempts.isEmpty()) {
            final Attempt oldest = attempts.get(0);
            final long leftNs = oldest.sentNs() + timers.get().electionTimeoutNs() - nowNs;
            if (leftNs > 0) {
                return leftNs;
            }
            if (!finish(oldest)) {
                onFailed(oldest, false);
            }
        }
        return INTERVAL_NS;
    }

    private void onReady(final SelectionKey key) {
        if (key.attachment() instanceof Attempt attempt) {
            finish(attempt);
            return;
        }
        try {
            CloseHelper.quietClose(listener.accept());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns whether the probe has had a response. */
    private boolean finish(final Attempt attempt) {
        try {
            if (!attempt.socket().finishConnect()) {
                return false;
            }
            onAccepted(attempt);
        } catch (final IOException ex) {
            onFailed(attempt, ex instanceof ConnectException);
        }
        return true;
    }

    private void onAccepted(final Attempt attempt) {
        end(attempt);
        attempt.peer().results = ProbeResults.accepted(attempt.sentNs());
    }

    private void onFailed(final Attempt attempt, final boolean isRefused) {
        end(attempt);
        final Peer peer = attempt.peer();
        if (peer.results != null) {
            peer.results = peer.results.failed(attempt.sentNs(), isRefused);
        }
        if (peer == late) {
            onFailure.run();
        }
    }

    private void end(final Attempt attempt) {
        attempts.remove(attempt);
        CloseHelper.quietClose(attempt.socket());
    }

    /** Returns when the port is free. */
    @Override
    public void close() {
        isClosed = true;
        selector.wakeup();
        CloseHelper.quietClose(thread::join);
    }
}
