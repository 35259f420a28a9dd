package io.everbook.site.state;

import io.aeron.cluster.service.ClusteredService;
import io.everbook.embedded.EngineFactory;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.EngineConfig;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.logging.Log;
import io.everbook.site.Halt;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.io.PrintStream;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The dependencies of a site that tests can replace.
 *
 * @param stopPoints fault injection points.
 * @param halt called after a fatal error.
 * @param out receives the status lines.
 * @param wall the machine's clock.
 * @param journals opens the journal.
 * @param services decorates the clustered service; the identity in production.
 */
public record SiteParts(
    StopPoints stopPoints, Halt halt, Log out, Function<EngineConfig, EngineFactory> engines,
    EpochNanoClock wall, Function<JournalConfig, JournalWriter> journals, UnaryOperator<ClusteredService> services) {
    /** The production components. */
    public static SiteParts real(final StopPoints stopPoints, final Halt halt, final PrintStream out) {
        return real(stopPoints, halt, Log.to(out));
    }

    /** The production components, with status lines that go to a log. */
    public static SiteParts real(final StopPoints stopPoints, final Halt halt, final Log out) {
        return new SiteParts(stopPoints, halt, out, EngineFactory::of, SystemEpochNanoClock.INSTANCE,
            JournalWriter::open, UnaryOperator.identity());
    }

    /** A copy with another engine factory. */
    public SiteParts withEngines(final Function<EngineConfig, EngineFactory> others) {
        return new SiteParts(stopPoints, halt, out, others, wall, journals, services);
    }

    /** A copy with another wall clock. */
    public SiteParts with(final EpochNanoClock other) {
        return new SiteParts(stopPoints, halt, out, engines, other, journals, services);
    }

    /** A copy with another journal factory. */
    public SiteParts withJournals(final Function<JournalConfig, JournalWriter> others) {
        return new SiteParts(stopPoints, halt, out, engines, wall, others, services);
    }

    /** A copy that decorates the clustered service. */
    public SiteParts withServices(final UnaryOperator<ClusteredService> others) {
        return new SiteParts(stopPoints, halt, out, engines, wall, journals, others);
    }
}
