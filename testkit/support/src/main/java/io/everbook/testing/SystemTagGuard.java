package io.everbook.testing;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Fails a test that starts another JVM without the tag {@link Suite#SYSTEM}. Sites and gateways are JVMs, so this keeps
 * them out of the fast suite however they are started: by a fixture, by a command or by a script.
 *
 * <p>The modules under {@code replication} register it for all their tests. It samples this JVM's descendants from a
 * thread of its own, much more often than a site can start and end. Tests must not run concurrently in one JVM.
 */
public final class SystemTagGuard
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final long SAMPLE_MS = 250;
    private static final int SIGHTINGS = 4;

    private final Map<ProcessHandle, Integer> sightings = new HashMap<>();
    private final Set<ProcessHandle> seen = new HashSet<>();
    private final Set<ProcessHandle> forbidden = new HashSet<>();
    private ScheduledExecutorService sampler;
    private boolean isAllowed = true;

    /** Creates the guard; JUnit calls this. */
    public SystemTagGuard() {
    }

    @Override
    public synchronized void beforeAll(final ExtensionContext context) {
        enter(context);
        if (sampler == null) {
            sampler = Executors.newSingleThreadScheduledExecutor(task -> {
                final Thread thread = new Thread(task, "system-tag-guard");
                thread.setDaemon(true);
                return thread;
            });
            sampler.scheduleWithFixedDelay(this::sampleUnlessAllowed, SAMPLE_MS, SAMPLE_MS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void beforeEach(final ExtensionContext context) {
        enter(context);
    }

    @Override
    public void afterEach(final ExtensionContext context) {
        enter(context.getParent().orElseThrow());
        check(context);
    }

    @Override
    public void afterAll(final ExtensionContext context) {
        check(context);
    }

    /** Attributes the processes that run now to the previous test, and later ones to this one. */
    private synchronized void enter(final ExtensionContext context) {
        jvms().forEach(this::note);
        isAllowed = context.getTags().contains(Suite.SYSTEM);
    }

    /** Ignores short-lived processes, because every child looks like this JVM until it has executed its program. */
    private synchronized void sampleUnlessAllowed() {
        if (!isAllowed) {
            jvms().filter(process -> sightings.merge(process, 1, Integer::sum) >= SIGHTINGS).forEach(this::note);
        }
    }

    private void note(final ProcessHandle process) {
        if (seen.add(process) && !isAllowed) {
            forbidden.add(process);
        }
    }

    private static Stream<ProcessHandle> jvms() {
        return ProcessHandle.current().descendants()
            .filter(process -> process.info().command().orElse("").endsWith("/java"));
    }

    private synchronized void check(final ExtensionContext context) {
        final int count = forbidden.size();
        forbidden.clear();
        if (count > 0) {
            throw new AssertionError(context.getDisplayName() + " started " + count + " Java processes, which the fast "
                + "suite does not allow. Add @Tag(Suite.SYSTEM) to the test or to its class.");
        }
    }
}
