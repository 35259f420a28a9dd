package io.everbook.perpetuals.reference;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A settlement asset and the money in it that belongs to no unit. */
final class Asset {
    final int id;
    final Map<Integer, Unit> crossUnits = new LinkedHashMap<>();
    final List<Market> markets = new ArrayList<>();
    long fund;
    long fees;
    long spentOnSpot;
    boolean isOverridden;
    /** Whether a unit may have been below zero in this record. */
    boolean hadDeficit;
    long solventSinceMs;

    Asset(final int id) {
        this.id = id;
    }

    /** ADL-5: whether an outage certainly holds gains back. */
    boolean isSuspendedByOutage() {
        return markets.stream().anyMatch(market -> market.suspendsWithdrawals && market.openInterest() > 0);
    }

    void forgetCertainGains() {
        if (!isSuspendedByOutage()) {
            crossUnits.values().forEach(unit -> unit.certainGain = 0);
        }
    }
}
