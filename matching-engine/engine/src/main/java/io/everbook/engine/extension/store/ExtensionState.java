package io.everbook.engine.extension.store;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Instruments;
import io.everbook.engine.book.Ownership;
import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.Words;
import io.everbook.engine.work.LongQueue;
import io.everbook.protocol.ChangePolicyDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Everything that the engine stores for one extension. It outlasts the extension's versions. */
public final class ExtensionState {
    private final int id;
    private final Tables tables;
    private final ExtensionTimers timers;
    private final LongQueue endedOrders = new LongQueue();
    private final OrderReports reports = new OrderReports();
    private final List<Instrument> instruments = new ArrayList<>();
    private final IdIndex assets = new IdIndex();
    private String name = "";
    private boolean failed;

    ExtensionState(final int id, final UndoLog log) {
        this.id = id;
        tables = new Tables(this, log);
        timers = new ExtensionTimers(new StoredTable(this, log, 0, 1));
    }

    /** {@return the id that commands and events carry} */
    public int id() {
        return id;
    }

    /** {@return the registered name of the active version} */
    public String name() {
        return name;
    }

    /** Records the active version, and ends a failure. */
    public void activate(final String version) {
        name = version;
        failed = false;
    }

    /** {@return whether the extension is disabled by a fault} */
    public boolean hasFailed() {
        return failed;
    }

    /** Disables the extension. */
    public void fail() {
        failed = true;
    }

    public Tables tables() {
        return tables;
    }

    public ExtensionTimers timers() {
        return timers;
    }

    /**
     * {@return the pending calls of onOrdersEnded: the account id in the upper half, the instrument id in the lower}
     */
    public LongQueue endedOrders() {
        return endedOrders;
    }

    /** {@return the pending reports about its orders, which a snapshot holds as an extra} */
    public OrderReports reports() {
        return reports;
    }

    /** {@return its instruments; callers must not change the list} */
    public List<Instrument> instruments() {
        return instruments;
    }

    /** Takes over an instrument. */
    public void own(final Instrument instrument, final boolean clears) {
        instrument.ownership(new Ownership(id, clears));
        instruments.add(instrument);
        noteAssets(instrument);
    }

    /** Notes the assets of one of its instruments. Rules can name an asset later, but never change one. */
    public void noteAssets(final Instrument instrument) {
        assets.put(instrument.rules().baseAsset(), 0);
        assets.put(instrument.rules().quoteAsset(), 0);
    }

    /** {@return whether one of its instruments has an asset} */
    public boolean hasAsset(final int asset) {
        return asset > 0 && assets.find(asset) != IdIndex.MISSING;
    }

    void write(final LongConsumer out) {
        Words.writeText(out, name);
        out.accept(failed ? 1 : 0);
        out.accept(instruments.size());
        for (int i = 0; i < instruments.size(); i++) {
            out.accept(instruments.get(i).slot());
            out.accept(instruments.get(i).isCleared() ? 1 : 0);
            instruments.get(i).ownership().write(out);
        }
        tables.write(out);
        timers.write(out);
        endedOrders.write(out);
    }

    void read(final LongSupplier in, final Instruments all) {
        name = Words.text("an extension's name", in, ChangePolicyDecoder.nameLength());
        failed = in.getAsLong() != 0;
        for (int left = Words.within("an extension's instruments", in, 0, all.count()); left > 0; left--) {
            final Instrument instrument = all.at(Words.within("an extension's instrument", in, 0, all.count() - 1));
            own(instrument, in.getAsLong() != 0);
            instrument.ownership().read(in);
        }
        tables.read(in);
        timers.read(in);
        endedOrders.read(in);
    }
}
