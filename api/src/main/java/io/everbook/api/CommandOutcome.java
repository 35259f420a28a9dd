package io.everbook.api;

import io.everbook.protocol.Reason;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.UUID;

/**
 * The immutable result of a command at the time it was decided. The quantities refer to the order that the command
 * entered, amended or cancelled, and are in quantity units. Later changes to the order are reported by events. A
 * pending cancel has not cancelled anything yet, so its outcome names no order.
 *
 * @param commandNumber the command's number within its session.
 * @param sequence the sequence of the command's record.
 * @param reason NONE if the command was accepted, otherwise the reject reason.
 * @param orderId the exchange order id, or 0 if the command concerns no order or none was entered.
 * @param clientOrderId the 16 bytes of the client order id; all zero if there is none.
 * @param executedQuantity the quantity that this command traded immediately.
 * @param executedNotional the sum of price times quantity over those trades.
 * @param endedQuantity the quantity that was cancelled, expired or removed by self-trade prevention.
 * @param leavesQuantity the quantity that is still open.
 */
public record CommandOutcome(
    long commandNumber,
    long sequence,
    Reason reason,
    long orderId,
    UUID clientOrderId,
    long executedQuantity,
    BigInteger executedNotional,
    long endedQuantity,
    long leavesQuantity) {
    private static final int DECIMALS = 9;

    /** {@return true if the command was accepted, and false if it was rejected} */
    public boolean isAccepted() {
        return reason == Reason.NONE;
    }

    /** {@return the client order id as text, formatted by {@link ClientOrderId#text(UUID)}} */
    public String clientOrderIdText() {
        return ClientOrderId.text(clientOrderId);
    }

    /**
     * Returns the average price of the immediate trades. Use {@link DecimalStep#format(BigDecimal)} to format it.
     *
     * @return the price in price units, rounded to nine decimals, or 0 if nothing traded.
     */
    public BigDecimal averagePrice() {
        return executedQuantity == 0 ? BigDecimal.ZERO : new BigDecimal(executedNotional)
            .divide(BigDecimal.valueOf(executedQuantity), DECIMALS, RoundingMode.HALF_EVEN);
    }
}
