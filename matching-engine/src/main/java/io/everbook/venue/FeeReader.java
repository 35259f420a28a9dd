package io.everbook.venue;

import io.everbook.engine.risk.FeeRates;
import io.everbook.venue.VenueState.Rates;
import java.util.Map;
import java.util.TreeMap;

/** Reads fee schedules and their uses. The engine stores only rates, so a schedule's name exists only in the file. */
final class FeeReader {
    private final Map<String, Rates> schedules = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Value> unused = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Target target;

    FeeReader(final Target target) {
        this.target = target;
    }

    void schedule(final Value name, final Value value) {
        value.expect(value.isMapping(), "a schedule such as 'default: {maker: 0.02%, taker: 0.05%}'");
        final Rates rates = rates(value);
        value.require(schedules.put(name.text(), rates) == null, "the schedule is already declared");
        if (name.is("default")) {
            target.declare(Subject.DEFAULT_FEES, name);
            set(0, 0, rates);
        } else {
            unused.put(name.text(), value);
        }
    }

    void reportUnused() {
        unused.values().forEach(schedule -> target.notes.add(schedule.remark(
            "nothing uses this schedule; name it in a 'fees' setting, or call it 'default' to apply it to all")));
    }

    Rates rates(final Value value) {
        if (value.isText()) {
            value.expect(schedules.containsKey(value.text()),
                "{maker: RATE, taker: RATE} or one of the schedules under 'fees': " + schedules.keySet());
            unused.remove(value.text());
            return schedules.get(value.text());
        }
        final Fields fields = new Fields(value, "maker", "taker");
        final Rates rates = new Rates(fields.get("maker").rate(), fields.get("taker").rate());
        value.require(FeeRates.isValid(rates.maker(), rates.taker()),
            "the sum of maker and taker must not be negative");
        return rates;
    }

    /** Null leaves the rates as they are. */
    void set(final int account, final int instrument, final Rates rates) {
        if (rates != null) {
            target.wanted.fees.put(VenueState.feeKey(account, instrument), rates);
            target.declaredFees.add(VenueState.feeKey(account, instrument));
        }
    }
}
