package io.everbook.api.wallet;

import io.everbook.api.Bytes32;
import io.everbook.api.Withdrawal;

/** An immutable entry of a {@link WalletLog}: a deposit or reversal, a claim, or a settlement (rule CHN-2). */
public sealed interface WalletEntry permits Receipt, WalletEntry.Claim, WalletEntry.Settlement {
    /**
     * The decision to pay a released withdrawal (rule WDR-5). The entry's number identifies the payment.
     *
     * @param withdrawal what to pay.
     */
    record Claim(Withdrawal withdrawal) implements WalletEntry {
    }

    /**
     * The final result of a claim (rule WDR-6).
     *
     * @param claim the entry number of the claim.
     * @param isPaid whether the money has left.
     * @param reference the payment's external reference.
     */
    record Settlement(long claim, boolean isPaid, Bytes32 reference) implements WalletEntry {
    }

    /** {@return up to 200 bytes for a log to store, which later releases can decode too} */
    default byte[] encode() {
        return EntryCodec.encode(this);
    }

    /**
     * {@return a stored entry}
     *
     * @param bytes the result of {@link #encode}, which may be followed by padding.
     * @throws io.everbook.api.EverbookException if the bytes are not an entry.
     */
    static WalletEntry decode(final byte[] bytes) {
        return EntryCodec.decode(bytes);
    }
}
