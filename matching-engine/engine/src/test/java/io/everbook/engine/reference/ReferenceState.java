package io.everbook.engine.reference;

import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.Reason;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Everything the reference knows, and the numbering of the events it makes.
 */
final class ReferenceState {
    final Limits limits;
    final ReferenceLimits inForce;
    final ReferenceSlots slots;
    final TreeSet<Integer> participants = new TreeSet<>();
    final Map<Integer, ReferenceSession> sessions = new LinkedHashMap<>();
    final TreeMap<Long, Integer> connections = new TreeMap<>();
    final TreeMap<Integer, ReferenceInstrument> instruments = new TreeMap<>();
    final TreeSet<Integer> removedInstruments = new TreeSet<>();
    final TreeMap<Integer, ReferenceAccount> accounts = new TreeMap<>();
    final Map<Integer, ReferenceChannel> channels = new LinkedHashMap<>();
    /** The open withdrawals, oldest first. */
    final List<ReferenceWithdrawal> withdrawals = new ArrayList<>();
    final Map<Integer, ReferenceCalendar> calendars = new TreeMap<>();
    final List<Event> events = new ArrayList<>();
    /** The rules that made a difference in this record where its events don't show that. */
    final Set<String> rulesMet = new TreeSet<>();
    /** The instruments in which a trade of this record could not be settled. */
    final Set<ReferenceInstrument> unsettled = new LinkedHashSet<>();
    /** The accounts that have made a trade of this record overflow under position risk. */
    final Set<Integer> overflowing = new LinkedHashSet<>();
    long sequence;
    long timeNs;
    long epoch;
    long safeSequence;
    /** The standby with the promotion right, and the record that named it. */
    int standby = -1;
    long standbyNamedAt;
    long executions;
    final TreeMap<Integer, Integer> siteVersions = new TreeMap<>();
    final Set<Integer> shortOfSpace = new HashSet<>();
    boolean refusesOrders;
    boolean hasHadAccounts;
    int voting;
    int logicVersion = 1;
    /** The version to which a generated world is raised. */
    int newestVersion = MatchingEngine.LOGIC_VERSION;
    /** The settings of all accounts, by key. */
    final long[] settings = new long[ReferenceSettings.KEYS];
    long entries;
    long refreshes;
    /** Whose numbered command is being decided, and its number; null between commands and while due work is done. */
    ReferenceSession deciding;
    long decidingNumber;
    /** Whether the present record began with something that was due. */
    boolean didDueWork;

    ReferenceState(final Limits limits) {
        this.limits = limits;
        this.inForce = new ReferenceLimits(limits);
        this.slots = new ReferenceSlots(limits, inForce);
        participants.add(1);
        sessions.put(1, new ReferenceSession(1, 1, 64,
            ReferenceSession.RISK | ReferenceSession.MARKET_OPS | ReferenceSession.SYSTEM));
    }

    void begin(final long nextSequence, final long logTimeNs) {
        sequence = nextSequence;
        timeNs = Math.max(timeNs, logTimeNs);
        didDueWork = false;
        rulesMet.clear();
        unsettled.clear();
        overflowing.clear();
    }

    int generation() {
        return (int) (epoch >>> 48);
    }

    boolean hasVenueRules() {
        return logicVersion >= 4;
    }

    boolean canRaiseLimits() {
        return logicVersion >= 6;
    }

    boolean isBounded() {
        return logicVersion >= 7;
    }

    /** Returns the condition, and notes the rule if it is true. */
    boolean meets(final String rule, final boolean condition) {
        if (condition) {
            rulesMet.add(rule);
        }
        return condition;
    }

    /** Rejects a command for a reason, or makes its change and answers CommandAccepted. */
    Outcome carryOut(final CommandBytes c, final Reason reason, final Runnable change) {
        if (reason == Reason.NONE) {
            change.run();
            answer("CommandAccepted").with("commandTemplate", c.template());
        }
        return new Outcome(reason, 0);
    }

    ReferenceSession operator() {
        return sessions.get(1);
    }

    /** What an event tells its receiver of the command that did it: the number if it was the receiver's own. */
    long numberFor(final ReferenceSession session) {
        return session == deciding ? decidingNumber : 0;
    }

    /** The one answer to the command that is being decided. */
    Event answer(final String name) {
        return event(name, deciding).with("terminal", true).with("commandNumber", decidingNumber);
    }

    Reason instrumentReason(final CommandBytes c) {
        return instruments.containsKey(c.instrument()) ? Reason.NONE : Reason.UNKNOWN_INSTRUMENT;
    }

    Event signal(final String name, final int session) {
        return add(name, session).with("executionId", 0).with("eventNumber", 0).with("previousSequence", 0);
    }

    Event event(final String name, final ReferenceSession session) {
        final Event event = add(name, session.id)
            .with("executionId", ++executions)
            .with("eventNumber", ++session.lastEventNumber)
            .with("previousSequence", session.lastEventSequence);
        session.lastEventSequence = sequence;
        return event;
    }

    private Event add(final String name, final int session) {
        final Event event = new Event(name).with("sequence", sequence).with("timeNs", timeNs)
            .with("session", session).with("partition", limits.partition())
            .with("terminal", false).with("lastOfRecord", false);
        events.add(event);
        return event;
    }

    List<Event> takeEvents() {
        final List<Event> taken = new ArrayList<>(events);
        events.clear();
        if (!taken.isEmpty()) {
            taken.get(taken.size() - 1).with("lastOfRecord", true);
        }
        return taken;
    }
}
