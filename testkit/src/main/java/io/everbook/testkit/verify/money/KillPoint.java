package io.everbook.testkit.verify.money;

import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.WalletEntry;

/** The points around the writes to its log at which the wallet service can be killed. */
enum KillPoint {
    /** The bank has paid, and neither the log nor the exchange knows it. */
    BEFORE_SETTLEMENT(WalletEntry.Settlement.class, false),
    /** A withdrawal is released, and not claimed. */
    BEFORE_CLAIM(WalletEntry.Claim.class, false),
    /** A claim is stored, and neither sent nor paid. */
    AFTER_CLAIM(WalletEntry.Claim.class, true),
    /** A deposit is stored, and not sent. */
    AFTER_DEPOSIT(Receipt.class, true),
    /** A settlement is stored, and not sent. */
    AFTER_SETTLEMENT(WalletEntry.Settlement.class, true),
    /** The bank has reported a deposit, which is not stored. */
    BEFORE_DEPOSIT(Receipt.class, false);

    private final Class<? extends WalletEntry> kind;
    private final boolean isAfterWrite;

    KillPoint(final Class<? extends WalletEntry> kind, final boolean isAfterWrite) {
        this.kind = kind;
        this.isAfterWrite = isAfterWrite;
    }

    boolean matches(final WalletEntry entry, final boolean isWritten) {
        return kind.isInstance(entry) && isWritten == isAfterWrite;
    }
}
