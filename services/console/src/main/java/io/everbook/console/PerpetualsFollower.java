package io.everbook.console;

import io.everbook.perpetuals.Perpetuals;
import io.everbook.site.SiteConfig;
import io.everbook.site.state.ExtensionMetrics;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Runs a {@link PerpetualsReplica} on its own thread, once a local site reports that perpetuals are active. */
final class PerpetualsFollower implements AutoCloseable {
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    /** Is fair, so that a query for positions waits for one batch of records at most. */
    private final Lock lock = new ReentrantLock(true);
    private final Thread thread = new Thread(this::run, "console-perpetuals");
    private final List<SiteConfig> sites;
    private final Supplier<ClusterView> cluster;
    private final PerpetualsDetail detail;
    private PerpetualsReplica current;
    private volatile PerpetualsPanel panel = PerpetualsPanel.EMPTY;
    private volatile boolean isClosed;

    PerpetualsFollower(
        final List<SiteConfig> sites, final Supplier<ClusterView> cluster, final PerpetualsDetail detail) {
        this.sites = List.copyOf(sites);
        this.cluster = cluster;
        this.detail = detail;
        thread.setDaemon(true);
        if (detail != PerpetualsDetail.OFF) {
            thread.start();
        }
    }

    PerpetualsPanel panel() {
        return panel;
    }

    /** Returns null if positions are not to be shown. */
    List<PerpetualsReplica.Position> positions(final String account) {
        if (detail != PerpetualsDetail.POSITIONS) {
            return null;
        }
        return account.isEmpty() ? List.of() : locked(() -> current == null ? List.of() : current.positions(account));
    }

    private void run() {
        while (!isClosed) {
            try {
                sites.stream().filter(this::isReady).findFirst().ifPresent(this::follow);
                panel = PerpetualsPanel.EMPTY;
                LockSupport.parkNanos(REST_NS);
            } catch (final RuntimeException | AssertionError | VirtualMachineError ex) {
                // The heap may be too small for the engine, or a mapped journal file may have been cut.
                panel = PerpetualsPanel.missing(ex.toString());
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    private void follow(final SiteConfig site) {
        final Optional<List<Long>> run = runOf(site);
        try (PerpetualsReplica replica = new PerpetualsReplica(site.directory(), site.engine())) {
            boolean hasCaughtUp = false;
            while (!isClosed && isStillWanted(site, run)) {
                final boolean isAtEnd = advance(replica);
                hasCaughtUp |= isAtEnd;
                show(hasCaughtUp && isReady(site) ? replica : null);
                if (isAtEnd) {
                    LockSupport.parkNanos(REST_NS);
                }
            }
        } finally {
            show(null);
        }
    }

    private boolean advance(final PerpetualsReplica replica) {
        for (final long startNs = System.nanoTime(); System.nanoTime() - startNs < REST_NS;) {
            if (locked(replica::catchUp)) {
                return true;
            }
        }
        return false;
    }

    private void show(final PerpetualsReplica replica) {
        panel = locked(() -> {
            current = replica;
            return replica == null ? PerpetualsPanel.EMPTY
                : new PerpetualsPanel(replica.sequence(), replica.markets(), replica.liquidations(), "");
        });
    }

    /** Restoring an engine is expensive, so it is kept during an election or while the only local site is silent. */
    private boolean isStillWanted(final SiteConfig site, final Optional<List<Long>> run) {
        final Optional<List<Long>> now = runOf(site);
        return now.isPresent() ? now.equals(run) : sites.stream().noneMatch(this::isReady);
    }

    /** Identifies the site's process and generation. When either changes, the journal may have been replaced. */
    private Optional<List<Long>> runOf(final SiteConfig site) {
        return cluster.get().of(site.self())
            .map(status -> List.of(ClusterView.figure(status, "startedMs"), (long) status.generation()));
    }

    private boolean isReady(final SiteConfig site) {
        return cluster.get().of(site.self()).filter(status -> status.notReady().isEmpty()
            && ExtensionMetrics.decode(status.figures()).containsKey(Perpetuals.ID)).isPresent();
    }

    private <T> T locked(final Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        try {
            thread.join();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }
}
