package io.everbook.api;

import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SetOrderLimitsEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Chooses how the order limits and fees of the command's instrument apply in the cases where venues differ. It replaces
 * all options and leaves live orders as they are. From logic version 8 on, it can also change the limits on iceberg
 * parts and parked orders; older versions ignore them.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the MARKET_OPS role.
 */
public final class SetOrderLimits extends Command<SetOrderLimits> {
    /** The value that lifts a limit. An iceberg still has at most {@link #MAX_ICEBERG_PARTS} parts. */
    public static final int NO_LIMIT = Integer.MAX_VALUE;
    /** The most parts that an iceberg can have on any instrument. */
    public static final int MAX_ICEBERG_PARTS = 1_000;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetOrderLimitsEncoder encoder = new SetOrderLimitsEncoder();
    private boolean minimumsOnMarket;
    private boolean minNotionalOnAmend;
    private boolean closeBelowMinimums;
    private boolean feeWithinAmount;
    private boolean feeInReceivedAsset;
    private int maxIcebergParts;
    private int maxParkedOrders;

    /**
     * Creates the command with every field at its default.
     */
    public SetOrderLimits() {
    }

    /**
     * Applies the minimum notional to orders without a limit price, and the minimum quantity to orders by amount
     * (SIZ-2).
     *
     * @param minimumsOnMarket false by default.
     * @return this.
     */
    public SetOrderLimits minimumsOnMarket(final boolean minimumsOnMarket) {
        this.minimumsOnMarket = minimumsOnMarket;
        return this;
    }

    /**
     * Applies the minimum notional to amends (SIZ-3).
     *
     * @param minNotionalOnAmend false by default.
     * @return this.
     */
    public SetOrderLimits minNotionalOnAmend(final boolean minNotionalOnAmend) {
        this.minNotionalOnAmend = minNotionalOnAmend;
        return this;
    }

    /**
     * Exempts a reduce-only order that closes a whole position from the minimum quantity and notional (SIZ-4).
     *
     * @param closeBelowMinimums false by default.
     * @return this.
     */
    public SetOrderLimits closeBelowMinimums(final boolean closeBelowMinimums) {
        this.closeBelowMinimums = closeBelowMinimums;
        return this;
    }

    /**
     * Makes a market buy by amount pay its fee out of that amount (SIZ-5).
     *
     * @param feeWithinAmount false by default.
     * @return this.
     */
    public SetOrderLimits feeWithinAmount(final boolean feeWithinAmount) {
        this.feeWithinAmount = feeWithinAmount;
        return this;
    }

    /**
     * Makes each side pay its fee in the asset that it receives, which for a buyer is the base asset (FEE-2).
     *
     * @param feeInReceivedAsset false by default.
     * @return this.
     */
    public SetOrderLimits feeInReceivedAsset(final boolean feeInReceivedAsset) {
        this.feeInReceivedAsset = feeInReceivedAsset;
        return this;
    }

    /**
     * Limits the parts of an iceberg, which are its quantity divided by its display quantity, rounded up (ICE-3). A new
     * instrument allows 100.
     *
     * @param maxIcebergParts 1 to {@link #MAX_ICEBERG_PARTS}, or {@link #NO_LIMIT}. The default of 0 keeps the limit.
     * @return this.
     * @throws IllegalArgumentException if the value is out of range.
     */
    public SetOrderLimits maxIcebergParts(final int maxIcebergParts) {
        if (maxIcebergParts < 0 || maxIcebergParts > MAX_ICEBERG_PARTS && maxIcebergParts != NO_LIMIT) {
            throw new IllegalArgumentException(
                "maxIcebergParts is " + maxIcebergParts + ", but must be 0 to " + MAX_ICEBERG_PARTS + " or NO_LIMIT");
        }
        this.maxIcebergParts = Math.min(maxIcebergParts, Character.MAX_VALUE);
        return this;
    }

    /**
     * Limits an account's stops and pending list legs in the instrument (STP-5). A new instrument allows 200.
     *
     * @param maxParkedOrders 1 or more, or {@link #NO_LIMIT}. The default of 0 keeps the limit.
     * @return this.
     */
    public SetOrderLimits maxParkedOrders(final int maxParkedOrders) {
        this.maxParkedOrders = maxParkedOrders;
        return this;
    }

    @Override
    public int templateId() {
        return SetOrderLimitsEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetOrderLimitsEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).options().clear()
            .minimumsOnMarket(minimumsOnMarket).minNotionalOnAmend(minNotionalOnAmend)
            .closeBelowMinimums(closeBelowMinimums).feeWithinAmount(feeWithinAmount)
            .feeInReceivedAsset(feeInReceivedAsset);
        NamedFields.maxIcebergParts(encoder, maxIcebergParts);
        NamedFields.maxParkedOrders(encoder, maxParkedOrders);
    }

    @Override
    SetOrderLimits self() {
        return this;
    }
}
