package io.everbook.engine.extension.store;

import io.everbook.api.extension.OrderReport;
import io.everbook.engine.work.LongQueue;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;

/** The reports about its ordinary orders that an extension has yet to receive, and the one taken last (EXT-7). */
public final class OrderReports implements OrderReport {
    private static final Kind[] KINDS = Kind.values();

    private final LongQueue words = new LongQueue();
    private Kind kind;
    private long orderId;
    private int account;
    private int instrument;
    private int tag;
    private long price;
    private long quantity;
    private short reason;

    /** What has happened. Snapshots store the ordinal, so new kinds go at the end. */
    public enum Kind { ENTERED, REJECTED, FILLED, CLOSED }

    OrderReports() {
    }

    /** Queues a report. The reason is a raw schema value, which only a rejection and a close have. */
    public void add(
        final Kind of, final long orderId, final int account, final int instrument, final int tag, final long price,
        final long quantity, final int reason) {
        words.add(of.ordinal());
        words.add(orderId);
        words.add(account);
        words.add(instrument);
        words.add(tag);
        words.add(price);
        words.add(quantity);
        words.add(reason);
    }

    /** Makes the oldest report the current one. */
    public void take() {
        kind = KINDS[(int) words.take()];
        orderId = words.take();
        account = (int) words.take();
        instrument = (int) words.take();
        tag = (int) words.take();
        price = words.take();
        quantity = words.take();
        reason = (short) words.take();
    }

    /** {@return the encoded queue} */
    public LongQueue queue() {
        return words;
    }

    /** {@return the kind of the current report} */
    public Kind kind() {
        return kind;
    }

    @Override
    public long orderId() {
        return orderId;
    }

    @Override
    public int account() {
        return account;
    }

    @Override
    public int instrument() {
        return instrument;
    }

    @Override
    public int tag() {
        return tag;
    }

    @Override
    public long price() {
        return price;
    }

    @Override
    public long quantity() {
        return quantity;
    }

    @Override
    public Reason rejectReason() {
        return kind == Kind.REJECTED ? Reason.get(reason) : Reason.NONE;
    }

    @Override
    public EndReason endReason() {
        return kind == Kind.CLOSED ? EndReason.get(reason) : EndReason.NULL_VAL;
    }
}
