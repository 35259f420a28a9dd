package io.everbook.perpetuals.state;

import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Listing;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.math.Int128;
import io.everbook.perpetuals.wire.Setting;
import io.everbook.protocol.InstrumentState;

/** One perpetual. The object holds only what never changes; everything else is in its row. Sizes are in lots. */
public final class Market {
    /** The largest value of a position (NUM-4). */
    public static final long MAX_VALUE = 1L << 53;

    /** Leaves room to add up an account's position and orders in quantity units. */
    private static final long MAX_QUANTITY = 1L << 60;

    private final ExtensionHost host;
    private final Table table;
    private final int row;
    private final int id;
    private final Listing listing;
    private final int asset;
    private final long lotSize;
    private final long lotValue;
    private final Table slots;

    Market(final ExtensionHost host, final Table table, final int row) {
        this.host = host;
        this.table = table;
        this.row = row;
        id = (int) table.key(row);
        listing = host.listing(id);
        asset = listing.quoteAsset();
        lotSize = listing.lotSize();
        lotValue = listing.lotValue();
        slots = TableId.SLOTS.open(host, id, 1);
    }

    /** Returns the instrument id. */
    public int id() {
        return id;
    }

    /** Returns the engine's view of the instrument. */
    public Listing listing() {
        return listing;
    }

    /** Returns the settlement asset. */
    public int asset() {
        return asset;
    }

    /** Reads a setting by its index in a command. */
    public long setting(final int index) {
        return table.get(row, index);
    }

    /** Replaces the settings with those of a command. */
    public void configure(final CommandView command) {
        for (int i = 0; i < Setting.LENGTH; i++) {
            table.set(row, i, command.value(i));
        }
    }

    public long get(final Setting setting) {
        return setting(setting.ordinal());
    }

    public long get(final Field field) {
        return table.get(row, column(field));
    }

    /** Reads a field of 128 bits, and returns the target. */
    public Int128 get(final Field field, final Int128 target) {
        return target.set(get(field), table.get(row, column(field) + 1));
    }

    /** Reads a flag. */
    public boolean is(final Field field) {
        return get(field) != 0;
    }

    public void set(final Field field, final long value) {
        if (get(field) != value) {
            table.set(row, column(field), value);
        }
    }

    /** Writes a field of 128 bits. */
    public void set(final Field field, final Int128 value) {
        set(field, value.high());
        table.set(row, column(field) + 1, value.low());
    }

    /** Writes a flag. */
    public void set(final Field field, final boolean value) {
        set(field, value ? 1 : 0);
    }

    public void add(final Field field, final long amount) {
        set(field, Exact.sum(get(field), amount));
    }

    /** Returns the last mark, or 0. */
    public long mark() {
        return get(Field.MARK);
    }

    /** Returns the signed value of some lots at a price (NUM-2). */
    public long value(final long price, final long lots) {
        return Exact.product(Exact.product(price, lots), lotValue);
    }

    /** Converts quantity units to lots. */
    public long lots(final long quantity) {
        return quantity / lotSize;
    }

    /** Converts lots to quantity units. */
    public long quantity(final long lots) {
        return Exact.product(lots, lotSize);
    }

    /** Returns the position limit. */
    public long maxLots() {
        return lots(Math.min(get(Setting.MAX_POSITION), MAX_QUANTITY));
    }

    /** Returns a bound on the prices of orders, marks and entries, even if the price range has been narrowed. */
    public long priceBound() {
        return Math.max(listing.maxPrice(), get(Field.PEAK_PRICE));
    }

    /** Returns the largest size that NUM-4 allows. */
    public long capacity() {
        return Math.min(MAX_VALUE / priceBound() / lotValue, lots(MAX_QUANTITY));
    }

    /** Records a size and a price as in use, so that no later setting can make their values overflow. */
    public void recordUse(final long lots, final long price) {
        if (lots > get(Field.PEAK_LOTS)) {
            set(Field.PEAK_LOTS, Math.min(lots, capacity()));
        }
        if (price > get(Field.PEAK_PRICE)) {
            set(Field.PEAK_PRICE, Math.min(price, priceBound()));
        }
    }

    /** Returns whether the mark is fresh (PRC-2) or final. */
    public boolean isPriced() {
        return is(Field.MARK) && Timer.nowMs(host) <= get(Field.PRICED_UNTIL_MS) || is(Field.SETTLEMENT_PRICE);
    }

    /** Returns whether the instrument trades continuously. */
    public boolean isMatching() {
        final InstrumentState state = listing.state();
        return (state == InstrumentState.CONTINUOUS || state == InstrumentState.LIMIT_ONLY) && !hasEnded();
    }

    /** Returns whether the instrument is active (FND-1). */
    public boolean isActive() {
        return isPriced() && isMatching();
    }

    /** Returns whether positions can be liquidated now (LIQ-3). */
    public boolean allowsLiquidation() {
        return isActive() && !is(Field.PAUSED);
    }

    /** Returns whether the second version of the rules is in force. */
    public boolean hasSafeguards() {
        return Store.hasSafeguards(host);
    }

    /** Returns whether the third version of the rules is in force. */
    public boolean hasCrashRules() {
        return host.logicVersion() >= Store.CRASH_RULES;
    }

    /** Returns when stops that come before a liquidation can next run, or NEVER if there are none (LIQ-7). */
    public long stopsDueNs() {
        return hasCrashRules() && listing.isBusy() ? host.timeNs() : listing.priceTestNs();
    }

    /** Returns whether there are such stops. */
    public boolean awaitsStops() {
        return stopsDueNs() != ExtensionHost.NEVER;
    }

    /** Returns whether final settlement has begun, or the instrument has been removed. */
    public boolean hasEnded() {
        return is(Field.SETTLEMENT_PRICE) || listing.isRemoved();
    }

    /** Asks for a sweep, which follows the one that is running (LIQ-2). */
    public void requestSweep() {
        if (!is(Field.SWEEP_REQUESTED)) {
            set(Field.SWEEP_REQUESTED, true);
            Timer.SWEEP.setNow(host, 0);
        }
    }

    /** Returns whether a sweep is running or has been requested. */
    public boolean needsSweep() {
        return is(Field.SWEEPING) || is(Field.SWEEP_REQUESTED);
    }

    /** Returns the number of open positions. */
    public int positions() {
        return slots.size();
    }

    /** Returns the number of slots that a scan must read. */
    public int slotLimit() {
        return slots.size() == 0 ? 0 : slots.limit();
    }

    /** Returns the holding whose position occupies a slot, or {@link Table#NONE}. */
    public int holdingAt(final int slot) {
        return slots.exists(slot) ? (int) slots.get(slot, 0) : Table.NONE;
    }

    void takeSlot(final int holding) {
        slots.set(slots.findOrAdd(holding), 0, holding);
    }

    void freeSlot(final int holding) {
        slots.remove(slots.find(holding));
    }

    private static int column(final Field field) {
        return Setting.LENGTH + field.ordinal();
    }
}
