package io.everbook.engine.reference;

import io.everbook.engine.EngineLimits;
import io.everbook.engine.MatchingEngine;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Plays steps through the reference and two fast engines, the second of which is replaced at times by one restored from
 * its own snapshot. After every command all events are compared in full and the invariants checked; the first thing
 * that is wrong is an AssertionError.
 */
final class DifferentialRun {
    /** For a look at one seed: {@code -Deverbook.print=true}, with {@code -Deverbook.unshrunk=true} to end at once. */
    private static final boolean PRINTS = Boolean.getBoolean("everbook.print");
    private static final int RESTING = 1 << 9;
    private static final int ALL_BOOKS_EVERY = 64;
    private static final int LIVE_ORDER_TEMPLATE = 206;
    private static final Set<String> DECIDED_OTHERWISE = Set.of("OrderAccepted", "OrderCancelled", "OrderAmended",
        "MassCancelled", "ParticipantDefined", "SessionDefined", "InstrumentDefined", "InstrumentStateChanged",
        "LogicVersionChanged", "CommandRejected", "MassQuoteAccepted", "DeadMansSwitchSet", "MarketMakerProtectionSet",
        "InstrumentRulesChanged", "InstrumentRemoved", "InstrumentStateScheduled", "AccountDefined", "AccountChanged",
        "SessionChanged", "BalanceAdjusted", "FeesSet", "TradeBusted",
        "CommandAccepted", "InstrumentTermsChanged", "WithdrawalUpdated", "EntryApplied", "ChannelStatus",
        "TransferBooked");
    private static final Set<String> BEFORE_A_REJECT = Set.of("OrderRepeated", "ChannelStatus");
    private static final Set<Integer> UNNUMBERED_WITH_EVENTS =
        Set.of(CommandBytes.CONNECTION_CLOSED, CommandBytes.MARK_SAFE, CommandBytes.GENERATION_STARTED);

    final ReferenceEngine reference;
    final Player player;
    private final FastEngine fast;
    private final FastEngine twin;
    private final FreezeCheck freezes = new FreezeCheck();
    private final Ledger ledger;
    private final MoneyLedger money;
    private final CustodyInvariants custody;
    private final Coverage coverage;
    private final Tally tally;
    private final int hashesEvery;
    private long sequence;
    private long decided;

    /**
     * Makes the engines.
     *
     * @param limits        of them.
     * @param makeReference gives the reference.
     * @param tally         to count in.
     * @param hashesEvery   after how many commands hashes and money are compared; they cost as much as the state is
     *                      large.
     */
    DifferentialRun(
        final Limits limits, final Function<Limits, ReferenceEngine> makeReference, final Tally tally,
        final int hashesEvery) {
        this.reference = makeReference.apply(limits);
        this.player = new Player(reference.state);
        this.fast = new FastEngine(limits, (byte) 0x00);
        this.twin = new FastEngine(limits, (byte) 0xFF);
        this.ledger = new Ledger(tally);
        this.money = new MoneyLedger(reference);
        this.custody = new CustodyInvariants(tally);
        this.coverage = new Coverage(tally);
        this.tally = tally;
        this.hashesEvery = hashesEvery;
    }

    void play(final Step step) {
        final byte[] command = player.resolve(step);
        sequence++;
        if (PRINTS) {
            System.out.println(sequence + " at " + step.timeNs + " from " + step.connection + ": "
                + new CommandBytes(command));
        }
        final boolean hashes = sequence % hashesEvery == 0;
        final long hashBefore = hashes ? fast.engine().businessHash() : 0;
        final List<Event> expected = step.quarantined
            ? reference.quarantine(sequence, step.timeNs, step.connection, command)
            : reference.apply(sequence, step.timeNs, step.connection, command);
        final byte[] bytes = fast.apply(sequence, step, command);
        final byte[] twinBytes = twin.apply(sequence, step, command);
        final List<Event> events = fast.events();
        require("events equal the reference's", events.equals(expected), () -> difference(expected, events));
        require("I11 events", Arrays.equals(bytes, twinBytes), () -> "restored engine's events differ");
        if (PRINTS) {
            events.forEach(event -> System.out.println("    " + event));
        }
        player.played(step, expected);
        coverage.count(command, events);
        reference.state.rulesMet.forEach(rule -> tally.count("rule", rule));
        if (step.resendOf != Step.NONE) {
            tally.count("resends", "of all");
        }
        ledger.record(events);
        money.record(command, events);
        custody.record(fast.engine(), events);
        ledger.compareBooks(fast::book, sequence % ALL_BOOKS_EVERY == 0);
        responses(events);
        freezes.check(fast.engine());
        if (step.restoreAfter) {
            restoreTwin();
        }
        if (hashes) {
            unchanged(command, events, hashBefore);
            state();
        }
    }

    MatchingEngine engine() {
        return fast.engine();
    }

    private void responses(final List<Event> events) {
        long sum = 0;
        for (final ReferenceSession session : reference.state.sessions.values()) {
            sum += session.lastCommandNumber;
        }
        final long now = sum - decided;
        decided = sum;
        long terminals = 0;
        for (final Event event : events) {
            if (event.flag("terminal")) {
                terminals++;
                require("I21 kind", DECIDED_OTHERWISE.contains(event.name()), () -> "terminal " + event);
            }
        }
        final long told = terminals;
        require("I21 one response", told == now, () -> told + " terminal responses, " + now + " decided");
        bounds();
    }

    private void bounds() {
        final ReferenceLimits told = reference.state.inForce;
        final EngineLimits limits =
            new EngineLimits(told.of(0), told.of(1), told.of(2), told.of(3), told.of(4), told.of(5));
        require("CAP-1", limits.equals(fast.engine().limits()), () -> fast.engine().limits() + " not " + limits);
        require("I24", ledger.liveOrders() <= limits.maxOrders()
            && fast.engine().connections() <= limits.maxConnections(), () -> ledger.liveOrders() + " live orders, "
            + fast.engine().connections() + " connections, more than " + limits);
    }

    private void unchanged(final byte[] command, final List<Event> events, final long hashBefore) {
        if (reference.state.didDueWork) {
            return;
        }
        final boolean equal = fast.engine().businessHash() == hashBefore;
        if (events.stream().anyMatch(event -> event.is("CommandRejected"))) {
            require("I21 reject", events.size() == (BEFORE_A_REJECT.contains(events.get(0).name()) ? 2 : 1) && equal,
                () -> "a reject changed the business hash");
        } else if (events.stream().noneMatch(event -> event.flag("terminal")) && !actsUnnumbered(command)) {
            require("I21 undecided", equal && events.stream().noneMatch(Event::numbered),
                () -> "an undecided command changed the business hash");
        }
    }

    private static boolean actsUnnumbered(final byte[] command) {
        return command.length >= CommandBytes.HEADER_END
            && UNNUMBERED_WITH_EVENTS.contains(new CommandBytes(command).template());
    }

    private void state() {
        final MatchingEngine engine = fast.engine();
        require("I11 hash", engine.fullHash() == twin.engine().fullHash(), () -> "full hashes differ");
        require("I11 hash", engine.businessHash() == twin.engine().businessHash(), () -> "business hashes differ");
        require("I4 sequence and time", engine.sequence() == sequence
            && engine.timeNs() == reference.state.timeNs && engine.epoch() == reference.state.epoch
            && engine.logicVersion() == reference.state.logicVersion
            && engine.nextExecutionId() == reference.state.executions + 1, () -> "sequence, time, epoch or ids");
        reference.state.sessions.values().forEach(session -> require("connection of session",
            engine.connectionOf(session.id) == session.connection, () -> "connection of session " + session.id));
        final String wrong = money.difference(engine);
        require("I15", wrong == null, () -> wrong);
        // No periodic mark is due at time 0.
        final long awaited = engine.money().awaitedSequence(0);
        require("SAF-2 awaited", awaited == reference.safety.awaitedSequence(), () -> "the engine awaits " + awaited);
    }

    private void restoreTwin() {
        final long hash = twin.engine().fullHash();
        final Snapshot before = twin.snapshot();
        twin.restore(before);
        require("I12 hash", twin.engine().fullHash() == hash, () -> "full hash after restore");
        require("I12 bytes", before.sameBytes(twin.snapshot()), () -> "snapshot of the restored engine differs");
        final List<Long> ids = before.records().stream().map(record -> ByteBuffer.wrap(record)
                .order(ByteOrder.LITTLE_ENDIAN)).filter(record -> record.getShort(2) == LIVE_ORDER_TEMPLATE)
            .filter(record -> (record.getInt(72) & RESTING) != 0 && record.getLong(32) != Long.MIN_VALUE)
            .map(record -> record.getLong(8)).toList();
        require("I20 snapshot", ids.equals(ledger.restingIds()), () -> "orders of the snapshot: " + ids + " not "
            + ledger.restingIds());
    }

    private static String difference(final List<Event> expected, final List<Event> actual) {
        return "\n  reference:\n" + lines(expected) + "\n  engine:\n" + lines(actual);
    }

    private static String lines(final List<Event> events) {
        return events.stream().map(event -> "    " + event).collect(Collectors.joining("\n"));
    }

    private void require(final String check, final boolean holds, final Supplier<String> what) {
        tally.count("check", check);
        if (!holds) {
            throw new AssertionError(check + ", sequence " + sequence + ": " + what.get());
        }
    }

    static List<String> everyCheck() {
        return List.of("events equal the reference's", "I11 events", "I11 hash", "I12 hash", "I12 bytes", "I13", "I14",
            "I15", "I16", "I16 states", "I17", "I17 amends", "I17 tips", "I18", "I19 post-only", "I19 time in force",
            "I19 reasons",
            "I20", "I20 snapshot", "I24", "I21 one response", "I21 kind", "I21 reject", "I21 undecided", "R15 links",
            "R15 signals", "R15 last of record", "ID-1 order ids", "ID-2 client ids", "I4 sequence and time",
            "connection of session", "CAP-1", "SAF-2 awaited");
    }
}
