package io.everbook.gateway.upstream;

import java.security.SecureRandom;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The gateway's lease (DMS-2), which keeps the dead man's switches of all its connections from firing. A released
 * switch counts down from the last renewal, so releases are sent before renewals. It runs on the gateway's thread.
 */
final class Lease {
    /** Renewals are only considered at the gateway's ticks, and must not wait for a tick that comes too late. */
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final long id = 1 + new SecureRandom().nextLong(Long.MAX_VALUE);
    private final Set<Tie> ties = new HashSet<>();
    private final GatewayRemarks remarks;
    private long checkedNs;
    private long renewedNs = System.nanoTime();
    private long renewals;

    /** One setting of a session's switch, identified by its due time. */
    record Tie(int session, long dueNs, int leaderChanges, BooleanSupplier isConnected) {
    }

    Lease(final GatewayRemarks remarks) {
        this.remarks = remarks;
    }

    /** Ties a switch that has just been set. Returns null if the exchange offers this gateway no lease. */
    Tie tie(final int session, final long dueNs, final long timeoutNs, final BooleanSupplier isConnected) {
        if (!remarks.isAvailable()) {
            return null;
        }
        final Tie tie = new Tie(session, dueNs, remarks.leaderChanges(), isConnected);
        ties.add(tie);
        remarks.add(null, false, () -> ties.contains(tie) && isConnected.getAsBoolean(), () -> { })
            .lease(id).targetSession(session).switchDueNs(dueNs).timeoutNs(timeoutNs);
        return tie;
    }

    /**
     * Whether the lease alone keeps the session's orders alive. After a change of leader the session must send a
     * command, and so log on again, because its disconnect policy would otherwise apply to the old connection.
     */
    boolean covers(final Tie tie) {
        return remarks.isAvailable() && tie.leaderChanges() == remarks.leaderChanges();
    }

    /** Drops a tie that the engine has already undone. */
    void forget(final Tie tie) {
        ties.remove(tie);
    }

    /** Lets a switch count down. The engine ignores this if another connection has set the switch since. */
    void release(final Tie tie) {
        if (ties.remove(tie)) {
            remarks.add(null, true, () -> true, () -> { })
                .lease(id).targetSession(tie.session()).switchDueNs(tie.dueNs());
        }
    }

    /** Called at each tick for each tie. Renews the lease if the interval would be over by the next tick. */
    void renewWithin(final long intervalNs, final long nowNs) {
        if (nowNs != checkedNs) {
            checkedNs = nowNs;
            // A connection that is logging out may keep its socket for seconds.
            ties.stream().filter(tie -> !tie.isConnected().getAsBoolean()).toList().forEach(this::release);
        }
        if (nowNs - renewedNs >= intervalNs - TICK_NS && remarks.isAvailable()) {
            renewedNs = nowNs;
            final long renewal = ++renewals;
            remarks.add(null, false, () -> renewal == renewals, () -> { }).lease(id);
        }
    }
}
