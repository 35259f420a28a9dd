package io.everbook.engine.book;

import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.Words;
import io.everbook.protocol.InstrumentState;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Limits how long orders can keep one instrument in auctions: by extending one (AUC-5), or by starting one after
 * another (AUC-6). It is unused before logic version 8.
 */
public final class AuctionBounds {
    /** The shortest time between two attempts to end an auction. */
    public static final long RETRY_NS = 1_000_000_000L;
    private static final int MAX_EXTENSIONS = 3;
    private static final int MAX_IN_A_ROW = 3;

    /** When the extensions for the band end, or 0 before the first. */
    private long deadlineNs;
    private int inARow;
    /** An auction that starts before this time continues the row. It is NEVER while one of the row runs. */
    private long rowEndNs;
    /** The operator's scheduled transition, which waits for the end of the engine's auction. A time of 0 means none. */
    private long keptNs;
    private InstrumentState kept = InstrumentState.NULL_VAL;

    /** Creates the bounds of an instrument that has had no auction. */
    public AuctionBounds() {
    }

    /**
     * Notes an extension for the band. The first one sets the deadline.
     *
     * @param nowNs engine time.
     */
    public void extended(final InstrumentRules rules, final long nowNs) {
        if (deadlineNs == 0) {
            deadlineNs = DueTimes.after(nowNs, MAX_EXTENSIONS * periodNs(rules));
        }
    }

    /**
     * {@return whether the auction may no longer be extended for the band}
     *
     * @param nowNs engine time.
     */
    public boolean isOverdue(final long nowNs) {
        return deadlineNs != 0 && nowNs >= deadlineNs;
    }

    /** Allows all extensions again. */
    public void forgetExtensions() {
        deadlineNs = 0;
    }

    /**
     * Notes that the engine has started an auction.
     *
     * @param nowNs engine time.
     */
    public void started(final long nowNs) {
        inARow = nowNs < rowEndNs ? inARow + 1 : 1;
        rowEndNs = DueTimes.NEVER;
    }

    /**
     * Notes a state transition, which ends any auction that the engine has started.
     *
     * @param nowNs engine time.
     */
    public void ended(final InstrumentRules rules, final long nowNs) {
        forgetExtensions();
        keep(0, InstrumentState.NULL_VAL);
        if (isStartedByEngine()) {
            rowEndNs = DueTimes.after(nowNs, periodNs(rules));
        }
    }

    /**
     * {@return whether the circuit breaker and the limit of a stop cascade apply}
     *
     * @param nowNs engine time.
     */
    public boolean mayStart(final long nowNs) {
        return inARow < MAX_IN_A_ROW || nowNs >= rowEndNs;
    }

    /**
     * Keeps an operator's scheduled transition while the schedule holds the end of the auction.
     *
     * @param atNs engine time, or 0 to keep none.
     */
    public void keep(final long atNs, final InstrumentState next) {
        keptNs = atNs;
        kept = atNs == 0 ? InstrumentState.NULL_VAL : next;
    }

    /** {@return the time of the kept transition, or 0} */
    public long keptNs() {
        return keptNs;
    }

    /** {@return the state of the kept transition, or NULL_VAL} */
    public InstrumentState kept() {
        return kept;
    }

    /** {@return whether the engine has started the current auction} */
    public boolean isStartedByEngine() {
        return rowEndNs == DueTimes.NEVER;
    }

    /** {@return whether the engine has started the current auction, or has extended it for the band} */
    public boolean isRunning() {
        return isStartedByEngine() || deadlineNs != 0;
    }

    private static long periodNs(final InstrumentRules rules) {
        return Math.max(RETRY_NS, Math.min(rules.auctionLengthNs(), Long.MAX_VALUE / MAX_EXTENSIONS));
    }

    /** {@return whether it is part of the snapshot and the hash} */
    public boolean isUsed() {
        return deadlineNs != 0 || inARow != 0;
    }

    /** Writes the complete state. */
    public void write(final LongConsumer out) {
        out.accept(deadlineNs);
        out.accept(inARow);
        out.accept(rowEndNs);
        out.accept(keptNs);
        if (keptNs != 0) {
            out.accept(kept.value());
        }
    }

    /** Reads what {@link #write} wrote. */
    public void read(final LongSupplier in) {
        deadlineNs = Words.atLeast("the deadline of an auction", in, 0);
        inARow = Words.within("the auctions in a row", in, 0, MAX_IN_A_ROW);
        rowEndNs = Words.atLeast("the end of a row of auctions", in, 0);
        keptNs = Words.atLeast("the time of a kept transition", in, 0);
        if (keptNs != 0) {
            kept = InstrumentState.get((short) Words.within(
                "a kept state", in, InstrumentState.PRE_OPEN.value(), InstrumentState.CLOSED.value()));
        }
    }
}
