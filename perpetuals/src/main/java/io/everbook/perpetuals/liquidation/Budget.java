package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.perpetuals.state.TableId;
import io.everbook.perpetuals.state.Variables;

/** Limits the work of one record (LIQ-2). */
final class Budget {
    /** What is counted, and its limit. */
    enum Work {
        /** Not work, but the record that the counts belong to. */
        SEQUENCE(Long.MAX_VALUE),
        UNITS(256),
        FILLS(1_000),
        SCORES(1_024),
        /** Slots and instruments that are only skipped. */
        SKIPS(16_384);

        private final long limit;

        Work(final long limit) {
            this.limit = limit;
        }
    }

    private static final Work[] ALL = Work.values();

    /** If each command carried a full share of a long sweep, commands would queue up until its end. */
    private static final int COMMAND_DIVISOR = 32;

    private final ExtensionHost host;
    private final Variables<Work> used;

    Budget(final ExtensionHost host) {
        this.host = host;
        used = new Variables<>(host, TableId.BUDGET, ALL);
    }

    /** Resets the counts if this is a new record, and returns whether it is. */
    boolean renew() {
        if (used.get(Work.SEQUENCE) == host.sequence()) {
            return false;
        }
        final boolean isShort = !host.isTimerRecord() && hasBacklog();
        for (final Work work : ALL) {
            used.set(work, isShort && work != Work.FILLS ? work.limit - work.limit / COMMAND_DIVISOR : 0);
        }
        used.set(Work.SEQUENCE, host.sequence());
        return true;
    }

    /** Returns whether the previous record did much work. The engine's budget may have ended it below a limit. */
    private boolean hasBacklog() {
        for (final Work work : ALL) {
            if (used.get(work) >= work.limit / 4) {
                return used.get(Work.SEQUENCE) == host.sequence() - 1;
            }
        }
        return false;
    }

    void spend(final Work work, final int amount) {
        renew();
        used.add(work, amount);
    }

    boolean isSpent(final Work work) {
        return used.get(work) >= work.limit && used.get(Work.SEQUENCE) == host.sequence();
    }

    /** Returns whether more of some work fits into this record, and yields the record if not. */
    boolean allows(final Work work) {
        if (!isSpent(work)) {
            return true;
        }
        host.yieldRecord();
        return false;
    }
}
