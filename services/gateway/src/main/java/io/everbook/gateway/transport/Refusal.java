package io.everbook.gateway.transport;

/** The reason why a customer's password or signature was not accepted. */
public enum Refusal {
    /** The key is unknown, revoked, expired, or not authorised for this session or address. */
    WRONG_KEY(Refusal.WRONG),
    /** The key is valid, but the password or signature does not match it. */
    WRONG_PROOF(Refusal.WRONG),
    /** Too many checks are waiting. The proof was not examined. */
    OVERLOAD("too many authentication checks are pending; try again"),
    /** Too many checks from this address have failed. The proof was not examined. */
    THROTTLED("too many authentication failures from this address; try again in a second");

    private static final String WRONG = "unknown key, wrong credentials, or the key is not authorised for this service";

    private final String text;

    Refusal(final String text) {
        this.text = text;
    }

    /** {@return a message for the customer, which does not reveal whether the key exists} */
    public String text() {
        return text;
    }
}
