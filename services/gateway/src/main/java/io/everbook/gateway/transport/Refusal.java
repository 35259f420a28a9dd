package io.everbook.gateway.transport;

/** The reason why a customer's password or signature was not accepted. */
public enum Refusal {
    /**
     * The proof is wrong, or the key is unknown, revoked, expired, or not authorised for this session or address. These
     * are one reason, so that no response can reveal which customers exist.
     */
    WRONG("unknown key, wrong credentials, or the key is not authorised for this service"),
    /** Too many checks are waiting. The proof was not examined. */
    OVERLOAD("too many authentication checks are pending; try again"),
    /** Too many checks from this address have failed. The proof is wrong or was not examined. */
    THROTTLED("too many authentication failures from this address; try again in a second"),
    /** The proof is right, but the gateway does not serve the key's participant. */
    OTHER_GROUP("this gateway does not serve the participant; connect to a gateway of its group");

    private final String text;

    Refusal(final String text) {
        this.text = text;
    }

    /** {@return a message for the customer, which does not reveal whether the key exists} */
    public String text() {
        return text;
    }
}
