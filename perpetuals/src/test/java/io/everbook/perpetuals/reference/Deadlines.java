package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Expect.require;

import java.util.LinkedHashMap;
import java.util.Map;

/** Checks that every unsafe unit is handled: by the sweep that was asked for, and then each second (LIQ-2, ADL-4). */
final class Deadlines {
    private static final long UNSET = Long.MAX_VALUE;

    private final Map<Unit, Long> dueMs = new LinkedHashMap<>();

    void onSweepRequest(final Market market) {
        for (final Position position : market.positions.values()) {
            if (position.size != 0 && position.unit.isUnsafe()) {
                dueMs.put(position.unit, position.unit.isLeftAlone() ? UNSET : market.nowMs);
                market.asset.hadDeficit |= position.unit.equity() < 0;
            } else if (position.size != 0) {
                dueMs.remove(position.unit);
            }
        }
    }

    /** Allows another second. */
    void renew(final Unit unit) {
        dueMs.put(unit, UNSET);
        unit.asset.hadDeficit |= unit.equity() < 0;
        forgetIfSafe(unit);
    }

    void forgetIfSafe(final Unit unit) {
        if (!unit.isUnsafe()) {
            dueMs.remove(unit);
        }
    }

    boolean hasDeficit(final Asset asset) {
        for (final Unit unit : dueMs.keySet()) {
            if (unit.asset == asset && unit.equity() < 0) {
                return true;
            }
        }
        return false;
    }

    void check(final long nowMs, final boolean isIdle) {
        dueMs.keySet().removeIf(unit -> !unit.isUnsafe());
        dueMs.replaceAll((unit, due) -> {
            if (unit.isLeftAlone() || unit.isFlat()
                && (unit.asset.hadDeficit || unit.asset.markets.stream().anyMatch(any -> any.fundCapacity() == 0))) {
                return UNSET;
            }
            require(!isIdle || nowMs < due, "LIQ-2 an unsafe unit was not handled", unit);
            return Math.min(due, nowMs + 1_000);
        });
    }
}
