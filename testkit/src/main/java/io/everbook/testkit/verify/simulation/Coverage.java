package io.everbook.testkit.verify.simulation;

import io.everbook.site.protocol.SiteProtocol;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts what has happened in many runs. Every fault, action and documented transition is listed even at zero. */
final class Coverage {
    /** The transitions of the manual's page on the protocol. */
    private static final String TRANSITIONS = """
        STARTING: WAITING VOTING CATCHING_UP STANDBY SUPERSEDED REMOVED
        WAITING: VOTING ABSTAINING STARTING
        VOTING: HANDING_OVER ABSTAINING WAITING STARTING
        HANDING_OVER: STARTING ABSTAINING
        CATCHING_UP: VOTING WAITING ABSTAINING STARTING
        ABSTAINING: STARTING WAITING
        STANDBY: STARTING REMOVED
        REMOVED: STARTING SUPERSEDED
        """;

    final Map<String, Long> faults = new TreeMap<>();
    final Map<String, Long> operatorActions = new TreeMap<>();
    final Map<String, Long> transitions = new TreeMap<>();
    final Map<String, Long> moneyCases = new TreeMap<>();
    final Map<String, Long> outcomes = new TreeMap<>();

    /** In how many runs each rule has decided an outcome. */
    private final long[] rules = new long[Rule.values().length];
    private final long[] checks = new long[Violation.Check.values().length];

    Coverage() {
        Stream.of(Action.values()).forEach(action -> groupOf(action).put(action.label(), 0L));
        Stream.of(MoneyCase.values()).forEach(each -> moneyCases.put(each.label, 0L));
        TRANSITIONS.lines().map(line -> line.split(":? "))
            .forEach(states -> Stream.of(states).skip(1).forEach(to -> transitions.put(states[0] + " to " + to, 0L)));
    }

    void onAction(final Action action) {
        groupOf(action).merge(action.label(), 1L, Long::sum);
    }

    void onTransition(final SiteProtocol.State from, final SiteProtocol.State to) {
        transitions.merge(from + " to " + to, 1L, Long::sum);
    }

    void onCase(final MoneyCase which) {
        moneyCases.merge(which.label, 1L, Long::sum);
    }

    void onOutcome(final String name) {
        outcomes.merge(name, 1L, Long::sum);
    }

    /** Call it only for the coverage of a single run. */
    void onRule(final Rule rule) {
        rules[rule.ordinal()] = 1;
    }

    long runsOf(final Rule rule) {
        return rules[rule.ordinal()];
    }

    void onCheck(final Violation.Check check) {
        checks[check.ordinal()]++;
    }

    void add(final Coverage other) {
        add(faults, other.faults);
        add(operatorActions, other.operatorActions);
        add(transitions, other.transitions);
        add(moneyCases, other.moneyCases);
        add(outcomes, other.outcomes);
        Arrays.setAll(rules, i -> rules[i] + other.rules[i]);
        Arrays.setAll(checks, i -> checks[i] + other.checks[i]);
    }

    private static void add(final Map<String, Long> sums, final Map<String, Long> counts) {
        counts.forEach((name, count) -> sums.merge(name, count, Long::sum));
    }

    Map<String, Long> checks() {
        final Map<String, Long> counts = new LinkedHashMap<>();
        Stream.of(Violation.Check.values()).forEach(check -> counts.put(check.name(), checks[check.ordinal()]));
        return counts;
    }

    Map<String, Long> rules() {
        final Map<String, Long> counts = new TreeMap<>();
        Stream.of(Rule.values()).forEach(rule -> counts.put(rule.label, runsOf(rule)));
        return counts;
    }

    List<String> neverSeen() {
        return Stream.of(faults, operatorActions, transitions, moneyCases, rules(), checks())
            .flatMap(group -> group.entrySet().stream())
            .filter(count -> count.getValue() == 0).map(Map.Entry::getKey).toList();
    }

    private Map<String, Long> groupOf(final Action action) {
        return action.kind == Action.Kind.FAULT ? faults : operatorActions;
    }
}
