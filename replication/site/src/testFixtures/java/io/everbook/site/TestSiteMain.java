package io.everbook.site;

import io.aeron.cluster.ElectionState;
import io.everbook.embedded.EngineFactory;
import io.everbook.embedded.StopPoint;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.InjectedBugEngine;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.site.state.SiteParts;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Runs a site that is not as it should be: {@code CONFIG [POINT SEQUENCE]} throws at a stop point,
 * {@code CONFIG plant NAME} has a {@link InjectedBugEngine}, {@code CONFIG clock MS} a clock that is off;
 * {@code CONFIG halt POINT [SEQUENCE]} is gone when it comes to a stop point; {@code CONFIG seed PEER} is seeded first;
 * {@code CONFIG slow SECONDS} takes that long to open its journal;
 * {@code CONFIG holdWinner FILE} does not start a term as its leader while the file exists;
 * {@code CONFIG hang FILE} completes no append to its journal while the file exists;
 * {@code CONFIG risk NAME...} has those policies for later, see {@link MarketHours};
 * {@code CONFIG hosts FILE} resolves host names with that file;
 * {@code CONFIG smallBlocks} has a journal with the smallest blocks.
 */
public final class TestSiteMain {
    /** The exit status of a site that was halted. */
    static final int HALTED = 137;

    private TestSiteMain() {
    }

    /**
     * Runs it.
     *
     * @param args the configuration file, and what is wrong.
     */
    public static void main(final String[] args) {
        if (args.length > 1 && args[1].equals("risk")) {
            Site.launch(SiteConfig.load(Path.of(args[0]), engine -> MarketHours.register(engine, args))).awaitEnd();
            return;
        }
        if (args.length > 1 && args[1].equals("hosts")) {
            System.setProperty("jdk.net.hosts.file", args[2]);
            Security.setProperty("networkaddress.cache.ttl", "1");
        }
        final SiteParts real = SiteParts.real(StopPoints.NONE, Halt.PROCESS, System.out);
        System.exit(Site.run(Path.of(args[0]), args.length == 1 ? real : wrong(real, args)));
    }

    private static SiteParts wrong(final SiteParts real, final String[] args) {
        return switch (args[1]) {
            case "hosts" -> real;
            case "plant" -> real.withEngines(planted(InjectedBugEngine.valueOf(args[2])));
            case "seed" -> {
                SiteSeed.prepare(SiteConfig.load(Path.of(args[0])), args[2]);
                yield real;
            }
            case "slow" -> real.withJournals(config -> {
                CompletableFuture.runAsync(() -> { },
                    CompletableFuture.delayedExecutor(Long.parseLong(args[2]), TimeUnit.SECONDS)).join();
                return JournalWriter.open(config);
            });
            case "smallBlocks" -> real.withJournals(config -> JournalWriter.open(
                JournalConfig.builder().directory(config.directory()).blockSize(1 << 20).conclude()));
            case "halt" -> SiteParts.real(halting(args), Halt.PROCESS, System.out);
            case "stall" -> SiteParts.real(stalling(Path.of(args[2])), Halt.PROCESS, System.out);
            case "hang" -> SiteParts.real(hanging(Path.of(args[2])), Halt.PROCESS, System.out);
            case "holdWinner" -> SiteParts.real(holdingWinner(Path.of(args[2])), Halt.PROCESS, System.out);
            case "clock" -> real.with(off(TimeUnit.MILLISECONDS.toNanos(Long.parseLong(args[2]))));
            default -> SiteParts.real(failing(args), Halt.PROCESS, System.out);
        };
    }

    private static StopPoints halting(final String[] args) {
        final StopPoint where = StopPoint.valueOf(args[2]);
        final long from = args.length > 3 ? Long.parseLong(args[3]) : 0;
        return (point, sequence) -> {
            if (point == where && sequence >= from) {
                Runtime.getRuntime().halt(HALTED);
            }
        };
    }

    /** Once a planned move has begun to sync the journal, no append returns for as long as the file exists. */
    private static StopPoints stalling(final Path file) {
        return (point, sequence) -> {
            while (point == StopPoint.AFTER_APPEND && Files.exists(file) && Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("journal-to-disk"))) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
        };
    }

    private static StopPoints hanging(final Path file) {
        return (point, sequence) -> {
            while (point == StopPoint.BEFORE_APPEND && Files.exists(file)) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        };
    }

    private static StopPoints holdingWinner(final Path file) {
        return (point, step) -> {
            while (point == StopPoint.ELECTION_STEP && step == ElectionState.LEADER_INIT.code() && Files.exists(file)) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
        };
    }

    private static EpochNanoClock off(final long ns) {
        return () -> SystemEpochNanoClock.INSTANCE.nanoTime() + ns;
    }

    private static Function<EngineConfig, EngineFactory> planted(final InjectedBugEngine engine) {
        return InjectedBugSites.engines(engine::create, engine::restore);
    }

    private static StopPoints failing(final String[] args) {
        final StopPoint where = StopPoint.valueOf(args[1]);
        final long when = Long.parseLong(args[2]);
        return (point, sequence) -> {
            if (point == where && sequence == when) {
                throw new IllegalStateException("told to fail at " + where + " of " + when);
            }
        };
    }
}
