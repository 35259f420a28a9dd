package io.everbook.engine.directory;

import io.everbook.api.CompiledZone;

/** Converts local times to UTC by the offsets that a command carried (CAL-2). Times are seconds since the epoch. */
final class LocalClock {
    static final int DAY = 86_400;

    private static final int MAX_OFFSET = 18 * 3_600;
    private static final int AVERAGE_YEAR = 31_556_952;
    private static final int DAYS_BEFORE_1970 = 719_468;

    private final CompiledZone zone;

    /** The result of {@link #seek}: an offset, and the times between which it applies. */
    private int offset;
    private long since;
    private long until;

    LocalClock(final CompiledZone zone) {
        this.zone = zone;
    }

    boolean isValid() {
        boolean isValid = isOffset(zone.offset());
        int previous = 0;
        for (final CompiledZone.Transition transition : zone.transitions()) {
            isValid &= transition.minute() > previous && isOffset(transition.offset());
            previous = transition.minute();
        }
        for (final CompiledZone.YearlyRule rule : zone.rules()) {
            isValid &= isWithin(rule.month(), 1, 12) && isWithin(rule.day(), 1, 31) && isWithin(rule.weekday(), 1, 7)
                && isWithin(rule.second(), -DAY, 2 * DAY) && isOffset(rule.offset());
        }
        return isValid;
    }

    private static boolean isOffset(final int seconds) {
        return isWithin(seconds, -MAX_OFFSET, MAX_OFFSET);
    }

    static boolean isWithin(final int value, final int least, final int most) {
        return value >= least && value <= most;
    }

    /** Returns 0 for Monday and 6 for Sunday. */
    static int weekday(final long epochDay) {
        return Math.floorMod(epochDay + 3, 7);
    }

    /** The first moment at which the clock shows this time or a later one. That keeps steps in order across a gap. */
    long reaches(final long local) {
        for (long time = local - MAX_OFFSET;; time = until) {
            seek(time);
            if (local - offset < until) {
                return Math.max(time, local - offset);
            }
        }
    }

    private void seek(final long time) {
        offset = zone.offset();
        since = Long.MIN_VALUE;
        until = Long.MAX_VALUE;
        long lastTransition = Long.MIN_VALUE;
        for (int i = 0; i < zone.transitions().size(); i++) {
            lastTransition = 60L * zone.transitions().get(i).minute();
            consider(time, lastTransition, zone.transitions().get(i).offset());
        }
        final long nearYear = 1970 + time / AVERAGE_YEAR;
        for (long year = nearYear - 2; year <= nearYear + 2; year++) {
            for (int i = 0; i < zone.rules().size(); i++) {
                final long change = timeIn(year, zone.rules().get(i));
                if (change > lastTransition) {
                    consider(time, change, zone.rules().get(i).offset());
                }
            }
        }
    }

    private void consider(final long time, final long change, final int newOffset) {
        if (change > time) {
            until = Math.min(until, change);
        } else if (change >= since) {
            since = change;
            offset = newOffset;
        }
    }

    private static long timeIn(final long year, final CompiledZone.YearlyRule rule) {
        // Years are counted from March, which puts the leap day last.
        final long years = rule.month() > 2 ? year : year - 1;
        final long day = 365 * years + years / 4 - years / 100 + years / 400
            + (153 * ((rule.month() + 9) % 12) + 2) / 5 + rule.day() - 1 - DAYS_BEFORE_1970;
        return (day + Math.floorMod(rule.weekday() - 1 - weekday(day), 7)) * DAY + rule.second();
    }
}
