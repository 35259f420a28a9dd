package io.everbook.api.wallet;

import io.everbook.api.Bytes32;

import java.util.Objects;

/**
 * The result of {@link Wallet#pay}. It is immutable.
 *
 * @param status whether the money has left.
 * @param reference the payment's external reference, such as a transaction hash, or {@link Bytes32#ZERO}.
 */
public record Payment(Status status, Bytes32 reference) {
    /** A payment that is in progress, or whose outcome is unknown. */
    public static final Payment PENDING = new Payment(Status.PENDING, Bytes32.ZERO);
    /** A payment that was not made and never will be. */
    public static final Payment FAILED = new Payment(Status.FAILED, Bytes32.ZERO);

    /** The states of a payment. */
    public enum Status {
        /** The money has left. This is final. */
        PAID,
        /** The money will never leave, so the customer gets it back. This is final. */
        FAILED,
        /** The outcome is not known yet. */
        PENDING
    }

    /**
     * Creates a result.
     *
     * @param status whether the money has left.
     * @param reference the payment's external reference.
     */
    public Payment {
        Objects.requireNonNull(status, "status");
        Objects.requireNonNull(reference, "reference");
    }

    /**
     * {@return a completed payment}
     *
     * @param reference the payment's external reference.
     */
    public static Payment paid(final Bytes32 reference) {
        return new Payment(Status.PAID, reference);
    }
}
