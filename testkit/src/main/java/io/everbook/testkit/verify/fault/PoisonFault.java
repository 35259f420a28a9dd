package io.everbook.testkit.verify.fault;

import io.everbook.api.EverbookException;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteRepair;
import io.everbook.testkit.process.SiteProcess;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sends a command on which the engine fails. Every site must halt at that command and report its sequence. The operator
 * then quarantines the command on every site and restarts the sites.
 */
final class PoisonFault extends Fault {
    private static final Pattern SEQUENCE = Pattern.compile("sequence=(\\d+)");
    private final List<String> complaints = new ArrayList<>();
    private boolean sent;

    private PoisonFault(final SplittableRandom random) {
        super(random, 3_000, 3_000);
    }

    static Fault of(final SplittableRandom random) {
        return new PoisonFault(random);
    }

    @Override
    public void strike(final FaultTargets targets) {
        targets.sites().forEach(targets::mayEnd);
        sent = targets.clients().sendPoison();
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        if (!sent) {
            sent = targets.clients().sendPoison();
        }
    }

    @Override
    public void lift(final FaultTargets targets) {
        final TreeSet<Long> sequences = new TreeSet<>();
        targets.sites().forEach(site -> sequences.addAll(haltedAt(targets, site)));
        if (sequences.size() != 1) {
            complaints.add("the sites halted at sequences " + sequences + "; expected a single sequence");
        }
        targets.sites().forEach(SiteProcess::kill);
        sequences.forEach(sequence -> targets.sites().forEach(site -> SiteRepair.quarantine(
            SiteConfig.load(targets.workspace().configuration(site.name())), sequence, "it broke an invariant")));
        targets.sites().forEach(targets::start);
    }

    @Override
    public boolean isOver(final FaultTargets targets) {
        return targets.sites().stream().allMatch(site -> isCaughtUp(targets, site));
    }

    @Override
    public List<String> complaints() {
        return complaints;
    }

    /** Reads the sequence from the site's failure log, as an operator would. */
    private List<Long> haltedAt(final FaultTargets targets, final SiteProcess site) {
        if (site.isAlive()) {
            complaints.add(site.name() + " is still running after a command that its engine could not process");
        }
        final List<Long> sequences = new ArrayList<>();
        try (Stream<Path> failures = Files.list(targets.workspace().site(site.name()).resolve("failures"))) {
            for (final Path failure : (Iterable<Path>) failures::iterator) {
                final Matcher matcher = SEQUENCE.matcher(Files.readString(failure));
                if (matcher.find()) {
                    sequences.add(Long.parseLong(matcher.group(1)));
                }
            }
            return sequences;
        } catch (final IOException e) {
            throw new EverbookException("cannot read the failures of " + site.name() + ": " + e, e);
        }
    }
}
