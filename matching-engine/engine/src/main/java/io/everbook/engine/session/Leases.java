package io.everbook.engine.session;

import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.LongIndex;
import io.everbook.engine.table.LongTable;
import io.everbook.engine.table.Words;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The leases of gateways and the dead man's switches that are tied to them (DMS-2). Only the switch with the shortest
 * timeout in each lease has a timer, so a renewal moves one timer however many sessions it covers. A lease exists
 * only while a switch is tied to it. Allocates only when it grows.
 */
public final class Leases {
    private final transient LongIndex placeById = new LongIndex();
    private final LongIndex placeBySession = new LongIndex();
    private final LongTable timeoutBySlot = new LongTable();
    private final List<Lease> leases = new ArrayList<>();
    private final transient DueTimes timers;
    private final transient IntToLongFunction timerKeys;
    private transient Lease firstFree;

    Leases(final DueTimes timers, final IntToLongFunction timerKeys) {
        this.timerKeys = timerKeys;
        this.timers = timers;
    }

    /** {@return the lease that a session's switch is tied to, or 0} */
    public long idOf(final Session session) {
        final Lease lease = of(session);
        return lease == null ? 0 : lease.id;
    }

    /**
     * Restarts the countdown of every switch that is tied to a lease.
     *
     * @param timeNs the time of the renewal.
     */
    public void renew(final long id, final long timeNs) {
        final int place = placeById.find(id);
        if (place != LongIndex.MISSING) {
            leases.get(place).renewedNs = timeNs;
            schedule(leases.get(place));
        }
    }

    /**
     * Ties a switch that is set and not yet tied, and renews the lease.
     *
     * @param timeoutNs how long after a renewal the switch fires.
     * @param timeNs the time of the renewal.
     */
    public void tie(final Session session, final long id, final long timeoutNs, final long timeNs) {
        final int place = placeById.find(id);
        final Lease lease = place == LongIndex.MISSING ? open(id) : leases.get(place);
        if (!lease.isEmpty()) {
            timers.remove(lease.timeouts.firstKey());
        }
        timers.remove(timerOf(session));
        lease.timeouts.set(timerOf(session), Math.min(timeoutNs, DueTimes.NEVER - 1));
        timeoutBySlot.set(session.slot(), timeoutNs);
        placeBySession.put(session.id(), lease.place);
        renew(id, timeNs);
    }

    /** {@return when a tied switch is due unless its lease is renewed} */
    public long dueNs(final Session session) {
        return DueTimes.after(of(session).renewedNs, timeoutBySlot.get(session.slot()));
    }

    /** Unties a session's switch if it is tied. The caller must then set the session's own timer. */
    public void untie(final Session session) {
        final Lease lease = of(session);
        if (lease == null) {
            return;
        }
        placeBySession.remove(session.id());
        lease.timeouts.remove(timerOf(session));
        if (lease.isEmpty()) {
            placeById.remove(lease.id);
            lease.nextFree = firstFree;
            firstFree = lease;
        } else {
            schedule(lease);
        }
    }

    /** Writes a tied switch, for the hash and the snapshot. */
    public void write(final Session session, final LongConsumer out) {
        out.accept(idOf(session));
        out.accept(timeoutBySlot.get(session.slot()));
        out.accept(of(session).renewedNs);
    }

    /** Reads what {@link #write} wrote. */
    public void read(final Session session, final LongSupplier in) {
        untie(session);
        tie(session, Words.atLeast("a lease", in, 1), Words.atLeast("a tied switch's timeout", in, 1),
            Words.atLeast("a lease's renewal", in, 0));
    }

    private Lease of(final Session session) {
        final int place = placeBySession.find(session.id());
        return place == LongIndex.MISSING ? null : leases.get(place);
    }

    private Lease open(final long id) {
        if (firstFree == null) {
            firstFree = new Lease(leases.size());
            leases.add(firstFree);
        }
        final Lease lease = firstFree;
        firstFree = lease.nextFree;
        lease.id = id;
        placeById.put(id, lease.place);
        return lease;
    }

    private void schedule(final Lease lease) {
        timers.set(lease.timeouts.firstKey(), DueTimes.after(lease.renewedNs, lease.timeouts.firstNs()));
    }

    private long timerOf(final Session session) {
        return timerKeys.applyAsLong(session.id());
    }

    private static final class Lease {
        /** The timer keys of its switches, ordered by timeout. */
        private final transient DueTimes timeouts = new DueTimes();
        private final int place;
        private long id;
        private long renewedNs;
        private transient Lease nextFree;

        Lease(final int place) {
            this.place = place;
        }

        boolean isEmpty() {
            return timeouts.firstNs() == DueTimes.NEVER;
        }
    }
}
