package io.everbook.engine.extension.store;

import io.everbook.api.extension.ExtensionIds;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Instruments;
import io.everbook.engine.table.LongTable;
import io.everbook.engine.table.Words;
import io.everbook.protocol.ExtensionEventDecoder;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The extensions that have been activated, in that order. */
public final class ExtensionStates {
    /** The maximum number of extensions. */
    public static final int MAX = 16;
    /** The highest id. */
    public static final int MAX_ID = ExtensionEventDecoder.extensionMaxValue();

    private final ExtensionState[] all = new ExtensionState[MAX];
    private final transient UndoLog log = new UndoLog();
    private final LongTable tags = new LongTable();
    private int count;

    /** {@return how many there are} */
    public int count() {
        return count;
    }

    /** {@return the number of order slots that no resting order may take, which are those of one trade (EXT-7)} */
    public int spareOrders() {
        return count == 0 ? 0 : 2;
    }

    /** {@return the extension at a place, from 0} */
    public ExtensionState at(final int place) {
        return all[place];
    }

    /** {@return the place of an extension, or {@link #count()} if there is none with that id} */
    public int placeOf(final int id) {
        int place = 0;
        while (place < count && all[place].id() != id) {
            place++;
        }
        return place;
    }

    public ExtensionState ownerOf(final Instrument instrument) {
        return all[placeOf(instrument.ownership().extension())];
    }

    public boolean isFund(final int account) {
        final int id = ExtensionIds.extensionOfAccount(account);
        return placeOf(id) < count && account == ExtensionIds.account(id, ExtensionIds.FUND);
    }

    /** Adds an empty extension. */
    public ExtensionState add(final int id) {
        all[count] = new ExtensionState(id, log);
        return all[count++];
    }

    /** Removes the newest extension, whose first activation has failed. */
    public void removeLast() {
        count--;
    }

    /** {@return the tag of an ordinary order that an extension has requested, or 0 for any other order} */
    public int tagOf(final int order) {
        return count == 0 ? 0 : (int) tags.get(order);
    }

    /** Sets that tag. The client order id cannot serve, because a customer can choose and change it. */
    public void tag(final int order, final int tag) {
        tags.set(order, tag);
    }

    /** {@return the log of the current transaction} */
    public UndoLog log() {
        return log;
    }

    /** Writes all state, for the hash and the snapshot. */
    public void write(final LongConsumer out) {
        out.accept(count);
        for (int place = 0; place < count; place++) {
            out.accept(all[place].id());
            all[place].write(out);
        }
    }

    /** Reads what {@link #write} wrote. */
    public void read(final LongSupplier in, final Instruments instruments) {
        for (int left = Words.within("the number of extensions", in, 1, MAX); left > 0; left--) {
            add(Words.within("an extension's id", in, 1, MAX_ID)).read(in, instruments);
        }
    }
}
