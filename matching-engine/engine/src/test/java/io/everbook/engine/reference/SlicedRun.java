package io.everbook.engine.reference;

import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.Reopen;
import io.everbook.api.SteerReopening;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView.LiveOrder;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Steering;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Plays random commands through engines whose budget is a few events (WRK-1, WRK-2).
 *
 * <p>One of them finishes its work before each command. It must give the same events and the same state as an engine
 * with the real budget, which the reference engine checks. The other receives commands while work is pending, and
 * {@link InterleavingChecks} judges it. The reference only guides the generator here.
 */
final class SlicedRun {
    /** What a long run must meet often. */
    static final List<String> EXPECTED = List.of("check WRK-1 same events", "check WRK-1 same state",
        "check WRK-1 restored state", "check WRK-2 frozen book", "paused taker", "paused other",
        "check WRK-2 BUSY foreseen", "check WRK-2 fill or kill", "check WRK-2 kill switch", "frozen cancel",
        "check WRK-2 pending cancel", "pending OrderCancelled");

    private static final long SHRINKS_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int BUDGETS = 6;
    private static final int WORLD_KINDS = 3;
    private static final int STACK_FRAMES = 6;
    private static final int MAX_RECORDS_BETWEEN_COMMANDS = 4;
    private static final Set<String> FRAMING = Set.of("MatchingPaused", "MatchingResumed", "CommandAccepted",
        "AccountChanged", "InstrumentRemoved", "MassQuoteAccepted");

    private final ReferenceEngine reference;
    private final Player player;
    private final SlicedEngine whole;
    private final SlicedEngine drained;
    private final SlicedEngine interleaved;
    private final InterleavingChecks checks;
    private final Tally tally;
    private final boolean reopens;
    private final Set<Long> plainOrders = new HashSet<>();
    private long sequence;

    private SlicedRun(final long seed, final Tally tally) {
        final Limits limits = CommandGenerator.limitsOf(seed);
        final EngineConfig config = FastEngine.configOf(limits).beginningWith(MatchingEngine.LOGIC_VERSION);
        final int budget = 1 + new SplittableRandom(seed).nextInt(BUDGETS);
        final boolean isHostile = Math.floorMod(seed, WORLD_KINDS) == 1;
        this.tally = tally;
        reopens = Math.floorMod(seed, WORLD_KINDS) == 2;
        reference = new ReferenceEngine(limits);
        player = new Player(reference.state);
        whole = new SlicedEngine(config, Budget.EVENTS_PER_RECORD, tally);
        drained = new SlicedEngine(config, budget, tally);
        interleaved = new SlicedEngine(isHostile ? HostilePolicies.config(limits, seed) : config, budget, tally);
        checks = new InterleavingChecks(interleaved.engine(), isHostile, tally);
    }

    /** Returns null, or the failure with the shortest list of commands that shows it. */
    static String failure(final long seed, final int commands, final Tally tally) {
        final SlicedRun run = new SlicedRun(seed, tally);
        final CommandGenerator generator = new CommandGenerator(seed, run.reference, run.player);
        final List<Step> played = new ArrayList<>(commands);
        final Throwable failure = run.play(Stream.generate(generator::next).limit(commands).peek(played::add));
        if (failure == null) {
            return null;
        }
        final long endNs = System.nanoTime() + (Boolean.getBoolean("everbook.unshrunk") ? 0 : SHRINKS_NS);
        final List<Step> shortest = Shrinker.shrink(played,
            steps -> System.nanoTime() < endNs && new SlicedRun(seed, new Tally()).play(steps.stream()) != null);
        return "With a small budget, seed " + seed + " failed after " + played.size() + " commands: " + failure
            + "\nat " + Stream.of(failure.getStackTrace()).limit(STACK_FRAMES).toList()
            + "\nshortest list: " + shortest.stream().map(step -> new CommandBytes(step.bytes.clone())).toList();
    }

    private Throwable play(final Stream<Step> steps) {
        try {
            steps.forEach(this::play);
            return null;
        } catch (final AssertionError | RuntimeException ex) {
            return ex;
        }
    }

    private void play(final Step step) {
        final byte[] generated = player.resolve(step);
        sequence++;
        if (step.quarantined) {
            reference.quarantine(sequence, step.timeNs, step.connection, generated);
        } else {
            reference.apply(sequence, step.timeNs, step.connection, generated);
        }
        final byte[] command = reopens ? withReopenings(new CommandBytes(generated), step.id) : generated;
        if (whole.isDue(step.timeNs)) {
            compare(whole.drain(step.timeNs), drained.drain(step.timeNs), true);
        }
        // A withdrawal stores the sequence of its commit, so both engines must have written as many records.
        while (!reference.state.channels.isEmpty() && whole.engine().sequence() != drained.engine().sequence()) {
            (whole.engine().sequence() < drained.engine().sequence() ? whole : drained).advance(step.timeNs);
        }
        final List<Event> expected = applyAndDrain(whole, step, command);
        player.played(step, expected);
        final long before = drained.engine().sequence();
        final List<Event> actual = applyAndDrain(drained, step, command);
        if (drained.engine().sequence() > before + 1 || actual.size() != expected.size()) {
            compare(expected, actual, false);
        }
        interleave(step, withCancels(new CommandBytes(command), step.id));
    }

    private void interleave(final Step step, final CommandBytes command) {
        final boolean isForeseen = command.length() < CommandBytes.HEADER_END
            || interleaved.engine().mayBeBusy(step.timeNs, command.template(), command.instrument());
        final List<Event> events = interleaved.apply(step, command.array());
        if (events.stream().anyMatch(event -> event.is("CommandRejected") && event.text("reason").equals("BUSY"))) {
            tally.require("WRK-2 BUSY foreseen", isForeseen, events::toString);
        }
        checks.record(command, events);
        for (int i = step.id % (MAX_RECORDS_BETWEEN_COMMANDS + 1); i > 0 && interleaved.isDue(step.timeNs); i--) {
            checks.record(null, interleaved.advance(step.timeNs));
        }
    }

    private List<Event> applyAndDrain(final SlicedEngine engine, final Step step, final byte[] command) {
        final List<Event> events = new ArrayList<>(engine.apply(step, command));
        events.addAll(engine.drain(step.timeNs));
        events.stream().filter(event -> event.is("OrderAccepted") && engine == whole)
            .forEach(event -> plainOrders.add(event.number("orderId")));
        events.stream().filter(event -> event.is("OrderInstructions") && engine == whole)
            .forEach(event -> plainOrders.remove(event.number("orderId")));
        return events;
    }

    /** The generator knows no re-openings, so some changes of state are turned into them. */
    private static byte[] withReopenings(final CommandBytes c, final int id) {
        if (c.length() < CommandBytes.HEADER_END || c.template() != CommandBytes.CHANGE_INSTRUMENT_STATE
            || id % 2 == 0) {
            return c.array();
        }
        final SplittableRandom random = new SplittableRandom(id);
        final Command<?> other = random.nextInt(3) == 0
            ? new SteerReopening().steering(Steering.values()[random.nextInt(Steering.values().length - 1)])
            : new Reopen().step(InstrumentState.OPENING_AUCTION, 1L << random.nextInt(Short.SIZE))
                .step(InstrumentState.CONTINUOUS, 0);
        return inPlaceOf(c, other.instrument(random.nextBoolean() ? 0 : c.instrument()));
    }

    /** The generator does not know what is frozen, so most orders of a session that is affected become cancels. */
    private CommandBytes withCancels(final CommandBytes c, final int id) {
        final List<LiveOrder> own = c.length() < CommandBytes.HEADER_END || c.template() < CommandBytes.NEW_ORDER
            || c.template() > CommandBytes.MASS_QUOTE ? List.of() : checks.frozenOrders(c.session());
        final SplittableRandom random = new SplittableRandom(id);
        if (own.isEmpty() || random.nextInt(5) == 0) {
            return c;
        }
        final LiveOrder order = own.get(random.nextInt(own.size()));
        return new CommandBytes(inPlaceOf(c, switch (random.nextInt(6)) {
            case 0 -> new MassCancel().instrument(random.nextBoolean() ? 0 : order.instrument());
            case 1 -> new MassQuote().quoteId(1).quote(order.instrument(), 0, 0, 0, 0);
            default -> new CancelOrder().instrument(order.instrument()).orderId(order.orderId());
        }));
    }

    private static byte[] inPlaceOf(final CommandBytes c, final Command<?> other) {
        final byte[] bytes = new byte[Command.MAX_ENCODED_LENGTH];
        final int length = other.encode(new UnsafeBuffer(bytes), 0, c.partition(), c.session(), c.number(), 0);
        return Arrays.copyOf(bytes, length);
    }

    private void compare(final List<Event> expected, final List<Event> actual, final boolean isDueWork) {
        final List<String> wanted = essence(expected);
        final List<String> got = essence(actual);
        if (!wanted.equals(got) && mayDiffer(expected, actual, isDueWork)) {
            tally.count("paused", "beside other work");
            drained.copy(whole);
            return;
        }
        tally.require("WRK-1 same events", wanted.equals(got),
            () -> "\n" + String.join("\n", wanted) + "\nbut with the small budget\n" + String.join("\n", got));
        tally.require("WRK-1 same state", whole.engine().businessHash() == drained.engine().businessHash(),
            actual::toString);
    }

    /**
     * A paused task lets other work overtake it: that of other instruments, other timers, or the rest of a quote. A
     * halt can overtake pegs, and an indicative price can be late.
     */
    private static boolean mayDiffer(final List<Event> expected, final List<Event> actual, final boolean isDueWork) {
        if (expected.stream().anyMatch(e -> e.is("SettlementFailed") || isDueWork && e.is("IndicativePrice"))) {
            return true;
        }
        final boolean expires = isDueWork && actual.stream().anyMatch(event -> event.is("WithdrawalUpdated"));
        final boolean hasMoreWork = expires || actual.stream().anyMatch(event -> event.is("OrderCancelled")
            && Set.of("WORK_LIMIT", "DISCONNECTED", "DEAD_MANS_SWITCH").contains(event.text("reason")));
        return actual.stream().anyMatch(event -> event.is("MatchingPaused"))
            && (hasMoreWork || spansInstruments(actual));
    }

    private static boolean spansInstruments(final List<Event> events) {
        return events.stream().filter(event -> event.has("instrument")).map(event -> event.integer("instrument"))
            .filter(id -> id != 0).distinct().count() > 1;
    }

    /** The events without what depends on the division into records. */
    private List<String> essence(final List<Event> events) {
        return events.stream()
            .filter(event -> event.numbered() && !FRAMING.contains(event.name()))
            .filter(event -> !event.is("OrderDisplayed") || !plainOrders.contains(event.number("orderId")))
            // The events of a wallet's entry do not wait for the cancellations that it causes.
            .sorted(Comparator.comparing(event -> event.is("EntryApplied") || event.is("WithdrawalUpdated")))
            .map(event -> event.is("InstrumentStateChanged") ? event.with("session", 0) : event)
            .map(event -> event.without(Set.of("sequence", "executionId", "eventNumber", "previousSequence",
                "commandNumber", "terminal", "lastOfRecord")))
            .toList();
    }
}
