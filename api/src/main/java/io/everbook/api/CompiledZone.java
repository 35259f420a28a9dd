package io.everbook.api;

import io.everbook.api.internal.Internal;
import io.everbook.protocol.DefineCalendarDecoder;
import io.everbook.protocol.DefineCalendarEncoder;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneOffsetTransitionRule;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;

/**
 * A time zone as it travels in the log (CAL-2). The engine never reads a time zone database, because those of the
 * sites may differ. All offsets are seconds ahead of UTC. It is immutable.
 *
 * @param id the zone's name, for information only.
 * @param offset the offset before the first transition.
 * @param transitions at most 32 single changes of the offset, in order.
 * @param rules either none or two yearly changes, which apply after the last transition.
 */
public record CompiledZone(String id, int offset, List<Transition> transitions, List<YearlyRule> rules) {
    private static final int MAX_TRANSITIONS = DefineCalendarEncoder.transitionMinuteLength();
    private static final int DAY_SECONDS = 86_400;

    /**
     * Copies the values.
     *
     * @param id the zone's name.
     * @param offset the first offset.
     * @param transitions the single changes.
     * @param rules the yearly changes.
     * @throws EverbookException if the values do not fit into a command.
     */
    public CompiledZone {
        FieldText.ascii("the name of a time zone", id, DefineCalendarEncoder.zoneLength());
        if (transitions.size() > MAX_TRANSITIONS || !rules.isEmpty() && rules.size() != 2) {
            throw new EverbookException("a time zone must have at most " + MAX_TRANSITIONS + " transitions and 0 or 2"
                + " yearly rules, but has " + transitions.size() + " and " + rules.size());
        }
        transitions = List.copyOf(transitions);
        rules = List.copyOf(rules);
    }

    /**
     * Compiles a zone of this JVM's database. A zone that follows no yearly rule, such as Africa/Casablanca, is covered
     * for 32 transitions.
     *
     * @param zone the zone.
     * @param now the current time. Only its year matters: earlier years are left out.
     * @return the compiled zone.
     */
    public static CompiledZone of(final ZoneId zone, final Instant now) {
        final ZoneRules source = zone.getRules();
        final Instant from = LocalDate.ofInstant(now, ZoneOffset.UTC).withDayOfYear(1).minusWeeks(1)
            .atStartOfDay().toInstant(ZoneOffset.UTC);
        final long irregular = source.getTransitions().stream().filter(each -> each.getInstant().isAfter(from)).count();
        final boolean isYearly = irregular <= MAX_TRANSITIONS && source.getTransitionRules().size() == 2
            && source.getTransitionRules().stream()
                .allMatch(rule -> rule.getDayOfWeek() != null && rule.getDayOfMonthIndicator() > 0);
        final List<Transition> transitions = new ArrayList<>();
        ZoneOffsetTransition next = source.nextTransition(from);
        while (next != null && transitions.size() < (isYearly ? irregular : MAX_TRANSITIONS)) {
            transitions.add(new Transition((int) (next.toEpochSecond() / 60), next.getOffsetAfter().getTotalSeconds()));
            next = source.nextTransition(next.getInstant());
        }
        return new CompiledZone(zone.getId(), source.getOffset(from).getTotalSeconds(), transitions,
            isYearly ? source.getTransitionRules().stream().map(CompiledZone::compile).toList() : List.of());
    }

    private static YearlyRule compile(final ZoneOffsetTransitionRule rule) {
        final ZoneOffset clock = switch (rule.getTimeDefinition()) {
            case UTC -> ZoneOffset.UTC;
            case STANDARD -> rule.getStandardOffset();
            case WALL -> rule.getOffsetBefore();
        };
        final int second = rule.isMidnightEndOfDay() ? DAY_SECONDS : rule.getLocalTime().toSecondOfDay();
        return new YearlyRule(rule.getMonth().getValue(), rule.getDayOfMonthIndicator(), rule.getDayOfWeek().getValue(),
            second - clock.getTotalSeconds(), rule.getOffsetAfter().getTotalSeconds());
    }

    /**
     * Decodes the zone of a command.
     *
     * @param block the command, whose zone name must be printable.
     * @return the zone.
     * @hidden
     */
    @Internal
    public static CompiledZone decode(final DefineCalendarDecoder block) {
        final List<Transition> transitions = new ArrayList<>();
        for (int i = 0; i < MAX_TRANSITIONS && block.transitionMinute(i) != 0; i++) {
            transitions.add(new Transition(block.transitionMinute(i), block.transitionOffset(i)));
        }
        final List<YearlyRule> rules = new ArrayList<>();
        int at = 0;
        while (block.yearlyRules(0) != 0 && at < DefineCalendarDecoder.yearlyRulesLength()) {
            rules.add(new YearlyRule(block.yearlyRules(at++), block.yearlyRules(at++), block.yearlyRules(at++),
                block.yearlyRules(at++), block.yearlyRules(at++)));
        }
        return new CompiledZone(block.zone(), block.utcOffset(), transitions, rules);
    }

    void encode(final DefineCalendarEncoder encoder) {
        encoder.zone(id).utcOffset(offset);
        for (int i = 0; i < transitions.size(); i++) {
            encoder.transitionMinute(i, transitions.get(i).minute()).transitionOffset(i, transitions.get(i).offset());
        }
        int at = 0;
        for (int i = 0; i < rules.size(); i++) {
            final YearlyRule rule = rules.get(i);
            encoder.yearlyRules(at++, rule.month()).yearlyRules(at++, rule.day()).yearlyRules(at++, rule.weekday())
                .yearlyRules(at++, rule.second()).yearlyRules(at++, rule.offset());
        }
    }

    /**
     * A single change of the offset.
     *
     * @param minute its time, in minutes since the Unix epoch.
     * @param offset the new offset.
     */
    public record Transition(int minute, int offset) {
    }

    /**
     * A yearly change of the offset, on the first given weekday on or after a date.
     *
     * @param month the month, from 1.
     * @param day the day of the month.
     * @param weekday the weekday, from 1 for Monday.
     * @param second the time, in seconds after that day's midnight in UTC; it may lie on the day before or after.
     * @param offset the new offset.
     */
    public record YearlyRule(int month, int day, int weekday, int second, int offset) {
    }
}
