package io.everbook.api.wallet;

import io.everbook.api.Bytes32;
import io.everbook.api.EverbookException;

import java.util.Objects;

/**
 * A deposit, or the reversal of one, as a {@link Wallet} reports it and as the log stores it. It is immutable.
 *
 * @param cursor the source's position after this receipt, in 1 to 128 printable ASCII characters. Reading from it
 *     may repeat earlier receipts, but must not skip a later one, even of the same block.
 * @param reference identifies the deposit in its channel for ever, and is not zero. A deposit that arrives again after
 *     its reversal needs a new reference.
 * @param account the customer's account. An unknown one, such as 0, selects the suspense account.
 * @param asset the asset, above 0.
 * @param amount the amount in the asset's units, above 0.
 * @param isReversal whether this takes back the deposit with the same reference, account, asset and amount.
 */
public record Receipt(String cursor, Bytes32 reference, int account, int asset, long amount, boolean isReversal)
    implements WalletEntry {

    private static final int MAX_CURSOR_LENGTH = 128;

    /**
     * Creates a receipt.
     *
     * @param cursor the source's position after this receipt.
     * @param reference identifies the deposit.
     * @param account the customer's account.
     * @param asset the asset.
     * @param amount the amount in the asset's units.
     * @param isReversal whether this takes the deposit back.
     * @throws EverbookException if a value is invalid.
     */
    public Receipt {
        Objects.requireNonNull(cursor, "cursor");
        Objects.requireNonNull(reference, "reference");
        if (cursor.isEmpty() || cursor.length() > MAX_CURSOR_LENGTH
            || cursor.chars().anyMatch(c -> c < ' ' || c > '~')) {
            throw new EverbookException("deposit '" + reference + "' has the cursor '" + cursor + "': expected 1 to "
                + MAX_CURSOR_LENGTH + " printable ASCII characters");
        }
        if (reference.equals(Bytes32.ZERO)) {
            throw new EverbookException(
                "the deposit at cursor '" + cursor + "' has an empty reference: expected a unique one");
        }
        if (asset <= 0 || amount <= 0) {
            throw new EverbookException("deposit '" + reference + "' has the asset " + asset + " and the amount "
                + amount + ": expected both to be above 0");
        }
    }

    /**
     * {@return a deposit}
     *
     * @param cursor the source's position after the deposit.
     * @param reference identifies the deposit.
     * @param account the customer's account.
     * @param asset the asset.
     * @param amount the amount in the asset's units.
     * @throws EverbookException if a value is invalid.
     */
    public static Receipt deposit(
        final String cursor, final Bytes32 reference, final int account, final int asset, final long amount) {
        return new Receipt(cursor, reference, account, asset, amount, false);
    }

    /**
     * {@return the reversal of this deposit}
     *
     * @param reversalCursor the source's position after the reversal.
     */
    public Receipt reversal(final String reversalCursor) {
        return new Receipt(reversalCursor, reference, account, asset, amount, true);
    }
}
