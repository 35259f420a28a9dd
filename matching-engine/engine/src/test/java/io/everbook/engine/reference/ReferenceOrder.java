package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.math.BigInteger;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * An order as the reference keeps it: plain fields, nothing derived but what is left. One without a limit price is a
 * market order, whatever it was entered as.
 */
final class ReferenceOrder implements Cloneable {
    static final int POST_ONLY = 1;
    static final int SLIDE = 2;
    static final int REST_AT_PROTECTION = 4;
    static final int SPECIAL = 8;
    static final int REDUCE_ONLY = 16;
    static final int FOLLOWS = 32;
    static final int ON_MARK_OR_INDEX = 64 | 128;
    static final int WHOLE = 2;

    long id;
    int slot;
    ClientId clientId = ClientId.NONE;
    ReferenceSession session;
    ReferenceInstrument instrument;
    int account;
    Side side;
    OrderType type;
    TimeInForce timeInForce;
    int execInst;
    long price = NULL;
    long quantity;
    long executed;
    long quoteAmount = NULL;
    long stopPrice = NULL;
    long displayQuantity = NULL;
    long minQuantity;
    long expireTimeNs;
    long protection = NULL;
    long pegOffset;
    long pegLimit = NULL;
    PegPrice pegPrice = PegPrice.NULL_VAL;
    int trailing;
    SelfTradePrevention selfTradePrevention = SelfTradePrevention.NULL_VAL;

    ReferenceList list;
    boolean live;
    /** Entered by a mass quote. */
    boolean quote;
    /** Waits for the working order of its list to fill. */
    boolean pending;
    /** 0: none, 1: with a quantity, 2: whole. */
    int tie;
    /** Is an exit of a bracket, and has not been triggered. */
    boolean exit;
    /** The position whose end it does not outlive, counted by {@link ReferenceInstrument#endedPositions}. */
    Integer tiedTo;
    /** The working order's filled quantity, for an exit. */
    long toProtect;
    /** Has been parked again, and ignores the trades of the current queue. */
    boolean sleeps;
    /** Is a reduce-only stop that has been triggered, and has not rested with a limit. */
    boolean protects;
    /** Has been parked again, and is tested only in its turn. */
    boolean waits;
    long entryNumber;
    /** What shows of it while it rests; 0: it is hidden. */
    long tip;
    /** Best price since it follows; null: it doesn't yet. */
    long extreme = NULL;

    /** Begins to follow once the price has gone against it. */
    boolean stopsLoss;
    /** Has bettered the market, and neither been bettered nor lost its place. */
    boolean top;
    /** Whose place it is about to take. */
    ReferenceOrder replaced;
    EndReason endReason = EndReason.NULL_VAL;
    /** What its trades brought beyond whole units, less what they cost so, times the scale's divisor. */
    BigInteger fractions = BigInteger.ZERO;
    int makerRate;
    int takerRate;
    /** The rates and the amounts received of a buyer that pays in the base asset (FEE-2). */
    int baseMakerRate;
    int baseTakerRate;
    BigInteger baseMade = BigInteger.ZERO;
    BigInteger baseTaken = BigInteger.ZERO;
    BigInteger makerNotional = BigInteger.ZERO;
    BigInteger takerNotional = BigInteger.ZERO;
    /** What a market order in a call may cost at most; null: it isn't in one, or nobody knows. */
    long callPrice = NULL;
    /** How far an elected stop may trade; null: it is none, or has no protection. */
    long electedLimit = NULL;

    ReferenceOrder copy() {
        try {
            return (ReferenceOrder) clone();
        } catch (final CloneNotSupportedException ex) {
            throw new AssertionError(ex);
        }
    }

    long leaves() {
        return quantity - executed;
    }

    boolean isMarket() {
        return price == NULL;
    }

    boolean isBuy() {
        return side == Side.BUY;
    }

    boolean has(final int flag) {
        return (execInst & flag) != 0;
    }

    boolean isSpecial() {
        return has(SPECIAL);
    }

    boolean isParked() {
        return instrument.parked.contains(this);
    }

    boolean crosses(final ReferenceOrder maker) {
        return isMarket() || (isBuy() ? price >= maker.price : price <= maker.price);
    }

    boolean betterThan(final ReferenceOrder other) {
        return isBuy() ? price > other.price : price < other.price;
    }

    /** What a taker can have of it before others of its price have their turn. */
    long available() {
        return tip == 0 ? leaves() : tip;
    }

    @Override
    public String toString() {
        return Long.toHexString(id) + " " + side + " " + leaves() + " of " + quantity + " at "
            + (isMarket() ? "market" : price) + " " + type + " " + timeInForce + " i" + instrument.id + " account "
            + account + (isParked() ? " parked" : "") + (pending ? " pending" : "") + (quote ? " quote" : "")
            + (stopPrice == NULL ? "" : " stop " + stopPrice) + (list == null ? "" : " " + list)
            + (protection == NULL ? "" : " protection " + protection);
    }
}
