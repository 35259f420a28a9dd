package io.everbook.engine.rules.extension;

import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.reference.FreezeCheck;
import io.everbook.engine.reference.Shrinker;
import io.everbook.engine.table.Budget;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Plays one seed through an engine and through a twin that is often restored from its snapshot. Six consecutive seeds
 * cover the three risk models, each with the real budget and with one of a few events.
 */
final class HostileExtensionRun {
    private static final List<String> RISKS = List.of("NONE", "SPOT", "POSITION");
    private static final int SHRINK_RECORDS = Integer.getInteger("everbook.shrink", 200_000);
    private static final int SHOWN_RECORDS = 30;
    private static final int SHOWN_EVENTS = 25;

    private final Driver driver;
    private final Driver twin;
    private final FreezeCheck freezes = new FreezeCheck();
    private final EventInvariants events;
    private final StateInvariants state;
    private final BiConsumer<HostileFlow.Step, List<DecodedEvent>> observer;

    private HostileExtensionRun(final long seed, final BiConsumer<HostileFlow.Step, List<DecodedEvent>> observer) {
        this.observer = observer;
        final String risk = RISKS.get(Math.floorMod(seed, RISKS.size()));
        final int budget = seed % 2 == 0 ? Budget.EVENTS_PER_RECORD : 1 + new SplittableRandom(seed).nextInt(6);
        final EngineConfig config = EngineConfig.builder().logicVersion(MatchingEngine.LOGIC_VERSION)
            .maxOrders(seed % 5 == 0 ? 32 : 256).namedPolicy("risk", risk)
            .extension("HOSTILE", new Factory(HostileExtension.ID, host -> new HostileExtension(host, seed)))
            .extension("HOSTILE2", new Factory(HostileExtension.ID, host -> new HostileExtension(host, ~seed)))
            .extension("HONEST", new Factory(HonestExtension.ID, HonestExtension::new)).conclude();
        driver = new Driver(config, budget);
        twin = new Driver(config, budget);
        HostileFlow.setUp(driver);
        HostileFlow.setUp(twin);
        events = new EventInvariants(driver.engine(), budget);
        state = new StateInvariants(driver.engine(), "SPOT".equals(risk));
    }

    /** Throws an AssertionError with a shortened list of records if an invariant breaks. */
    static void check(final long seed, final int records, final Consumer<DecodedEvent> observer) {
        final HostileExtensionRun run = new HostileExtensionRun(seed, (step, events) -> events.forEach(observer));
        final HostileFlow flow = new HostileFlow(seed, run.driver.engine());
        final List<HostileFlow.Step> played = new ArrayList<>();
        final Throwable failure = run.play(flow.steps().limit(records).peek(played::add));
        if (failure == null) {
            return;
        }
        final AtomicLong replayed = new AtomicLong();
        final List<HostileFlow.Step> shortest = Shrinker.shrink(played,
            steps -> replayed.addAndGet(steps.size()) < SHRINK_RECORDS && kind(failure).equals(
                kind(new HostileExtensionRun(seed, (step, events) -> { }).play(steps.stream()))));
        final List<String> lines = new ArrayList<>();
        final Throwable last = new HostileExtensionRun(seed, (step, events) -> lines.add(describe(step, events)))
            .play(shortest.stream());
        throw new AssertionError("seed " + seed + " failed after " + played.size() + " records, shrunk to "
            + shortest.size() + ": " + last + "\n"
            + String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_RECORDS), lines.size())), failure);
    }

    private Throwable play(final Stream<HostileFlow.Step> steps) {
        try {
            steps.forEach(this::play);
            return null;
        } catch (final Exception | AssertionError ex) {
            return ex;
        }
    }

    private void play(final HostileFlow.Step step) {
        List<DecodedEvent> decoded = List.of();
        try {
            apply(driver, step);
            decoded = driver.events();
        } finally {
            observer.accept(step, decoded);
        }
        if (driver.engine().extensions().find(HostileExtension.ID) instanceof HostileExtension hostile
            && step.timeNs() % 8 == 0) {
            hostile.misuseOutsideACall();
        }
        final byte[] bytes = driver.eventBytes();
        events.check(step.session(), decoded, bytes.length);
        state.check(decoded);
        apply(twin, step);
        if (!Arrays.equals(bytes, twin.eventBytes())) {
            Violation.unless(false, "restored events", describe(step, twin.events()));
        }
        Violation.unless(driver.engine().fullHash() == twin.engine().fullHash()
            && driver.engine().nextDueNs() == twin.engine().nextDueNs(), "restored state");
        freezes.check(driver.engine());
        if (step.restores()) {
            twin.restore();
        }
    }

    private static void apply(final Driver to, final HostileFlow.Step step) {
        if (step.command() == null) {
            to.at(step.timeNs()).advance();
        } else {
            to.at(step.timeNs()).send(step.session(), step.command());
        }
    }

    private static String kind(final Throwable failure) {
        if (failure instanceof Violation) {
            return failure.getMessage().split(":")[0];
        }
        return failure == null ? "" : failure.getClass().getName();
    }

    private static String describe(final HostileFlow.Step step, final List<DecodedEvent> events) {
        return (step.command() == null ? "TimeAdvanced" : step.command().getClass().getSimpleName()) + " "
            + events.stream().limit(SHOWN_EVENTS).map(event -> event.text("instrument", "account", "low", "side",
                "orderType", "timeInForce", "price", "quantity", "liquidity", "state", "reason")).toList()
            + (step.restores() ? ", then a restore" : "");
    }
}
