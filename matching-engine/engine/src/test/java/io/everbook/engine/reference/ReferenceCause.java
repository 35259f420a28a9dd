package io.everbook.engine.reference;

/**
 * Why balances change outside trading, as the account's sessions are told (STM-3).
 */
record ReferenceCause(ClientId requestId, int counterparty, ClientId referenceHigh, ClientId referenceLow) {
    ReferenceCause(final ClientId requestId, final int counterparty) {
        this(requestId, counterparty, ClientId.NONE, ClientId.NONE);
    }

    ReferenceCause withReference(final CommandBytes c, final int at) {
        return new ReferenceCause(requestId, counterparty, c.clientId(at), c.clientId(at + 16));
    }

    Event describe(final Event event) {
        return event.with("requestId", requestId).with("counterparty", counterparty)
            .with("referenceHigh", referenceHigh).with("referenceLow", referenceLow);
    }
}
