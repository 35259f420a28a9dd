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
    public void strike(final FaultTargets rig) {
        rig.sites().forEach(rig::mayEnd);
        sent = rig.clients().sendPoison();
    }

    @Override
    public void tick(final FaultTargets rig, final long lastNs) {
        if (!sent) {
            sent = rig.clients().sendPoison();
        }
    }

    @Override
    public void lift(final FaultTargets rig) {
        final TreeSet<Long> sequences = new TreeSet<>();
        rig.sites().forEach(site -> sequences.addAll(haltedAt(rig, site)));
        if (sequences.size() != 1) {
            complaints.add("the sites halted at sequences " + sequences + "; expected a single sequence");
        }
        rig.sites().forEach(SiteProcess::kill);
        sequences.forEach(sequence -> rig.sites().forEach(site -> SiteRepair.quarantine(
            SiteConfig.load(rig.workspace().configuration(site.name())), sequence, "it broke an invariant")));
        rig.sites().forEach(rig::start);
    }

    @Override
    public boolean isOver(final FaultTargets rig) {
        return rig.sites().stream().allMatch(site -> isCaughtUp(rig, site));
    }

    @Override
    public List<String> complaints() {
        return complaints;
    }

    /** Reads the sequence from the site's failure log, as an operator would. */
    private List<Long> haltedAt(final FaultTargets rig, final SiteProcess site) {
        if (site.isAlive()) {
            complaints.add(site.name() + " is still running after a command that its engine could not process");
        }
        final List<Long> sequences = new ArrayList<>();
        try (Stream<Path> failures = Files.list(rig.workspace().site(site.name()).resolve("failures"))) {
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
