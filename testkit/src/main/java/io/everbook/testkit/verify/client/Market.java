package io.everbook.testkit.verify.client;

import io.everbook.api.Command;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.engine.Genesis;
import io.everbook.testkit.flow.FlowInstruments;
import io.everbook.testkit.flow.GeneratedFlow;
import io.everbook.testkit.flow.OrderFlow;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The participants of a run, with two sessions each, and the operator. Optionally the last participant's sessions
 * misbehave, and the operator repeatedly halts an instrument.
 */
public final class Market {
    /** The instrument that the operator halts and opens again. */
    public static final int HALTED_INSTRUMENT = FlowInstruments.GENERATED_FIRST;
    static final long POISON = 666;
    static final int UNRULY_WINDOW = 64;
    private static final List<Integer> SESSIONS = List.of(111, 112, 121, 122, 131, 132);
    private static final int SESSIONS_PER_PARTICIPANT = 10;
    private static final int UNRULY = 2;
    private static final int WINDOW = 256;
    private static final long TICK_NS = 10_000_000;
    private static final int ORDERLY_WINDOW = 1_024;
    private final IntFunction<OrderFlow> flows;
    private final boolean orderly;
    private final long seed;
    private boolean allBatch;

    private Market(final long seed, final boolean orderly, final IntFunction<OrderFlow> flows) {
        this.seed = seed;
        this.orderly = orderly;
        this.flows = flows;
    }

    /** Creates a market with two misbehaving sessions and repeated halts. */
    public static Market lively(final long seed) {
        return new Market(seed, false, session -> new GeneratedFlow(seed, session));
    }

    /**
     * {@return a market with only well-behaved sessions}
     *
     * @param flows creates a session's flow from its zero-based index and its id.
     */
    public static Market orderly(final long seed, final IntFunction<OrderFlow> flows) {
        return new Market(seed, true, flows);
    }

    /**
     * {@return well-behaved sessions that all send what is due together, every 10 ms}
     *
     * @param seed the seed of flows and secrets.
     */
    public static Market distant(final long seed) {
        final Market market = orderly(seed, session -> new GeneratedFlow(seed, session));
        market.allBatch = true;
        return market;
    }

    /** {@return the trading sessions in index order} */
    public static List<Integer> sessions() {
        return SESSIONS;
    }

    /** {@return how many participants they belong to} */
    public static int participants() {
        return (int) SESSIONS.stream().map(Market::participantOf).distinct().count();
    }

    /** {@return the participant that owns a session} */
    public static int participantOf(final int session) {
        return session == Genesis.OPERATOR_SESSION ? Genesis.OPERATOR_PARTICIPANT : session / SESSIONS_PER_PARTICIPANT;
    }

    List<Integer> traders() {
        return orderly ? SESSIONS : SESSIONS.subList(0, SESSIONS.size() - UNRULY);
    }

    List<Integer> unruly() {
        return orderly ? List.of() : SESSIONS.subList(SESSIONS.size() - UNRULY, SESSIONS.size());
    }

    OrderFlow flow(final int session) {
        return flows.apply(session);
    }

    /** Returns the operator's commands during trading, or null if there are none. */
    OrderFlow operatorsFlow() {
        return orderly ? null : new HaltingFlow(traders());
    }

    int windowOf(final int session) {
        if (session == Genesis.OPERATOR_SESSION) {
            return Genesis.OPERATOR_WINDOW;
        }
        return orderly ? ORDERLY_WINDOW : unruly().contains(session) ? UNRULY_WINDOW : WINDOW;
    }

    /** Every second participant batches its commands, so that both ways to resolve doubt are covered. */
    boolean isBatching(final int session) {
        return allBatch || !orderly && participantOf(session) % 2 == 0;
    }

    /** Returns the time up to which commands are due. One packet per command would overload a small machine. */
    long lastTickNs(final long nowNs) {
        return allBatch ? nowNs - Math.floorMod(nowNs, TICK_NS) : nowNs;
    }

    String secret(final int participant) {
        return "rehearsal-" + participant + "-" + Long.toHexString(seed);
    }

    /** {@return the secrets with which the participants authenticate, by participant id} */
    public Map<Integer, String> secrets() {
        final Map<Integer, String> secrets = new HashMap<>();
        Stream.concat(Stream.of(Genesis.OPERATOR_SESSION), SESSIONS.stream()).map(Market::participantOf)
            .forEach(participant -> secrets.put(participant, secret(participant)));
        return secrets;
    }

    List<Command<?>> definitions() {
        final List<Command<?>> definitions = new ArrayList<>();
        SESSIONS.stream().map(Market::participantOf).distinct()
            .forEach(participant -> definitions.add(new DefineParticipant().participant(participant)));
        SESSIONS.forEach(session -> definitions.add(
            new DefineSession().newSession(session).participant(participantOf(session)).window(windowOf(session))));
        definitions.addAll(FlowInstruments.generated());
        if (orderly) {
            definitions.add(FlowInstruments.recorded());
        }
        return definitions;
    }
}
