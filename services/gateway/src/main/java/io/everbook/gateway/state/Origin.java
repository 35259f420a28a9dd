package io.everbook.gateway.state;

import io.everbook.api.extension.ExtensionIds;
import io.everbook.perpetuals.Perpetuals;

import java.util.UUID;

/** Who has caused an order. An extension's order counts as the customer's unless the operator session owns it. */
public enum Origin {
    CUSTOMER, LIQUIDATION, DELEVERAGING, SETTLEMENT, EXTENSION;

    static Origin of(final int session, final UUID clientId) {
        final long high = clientId.getMostSignificantBits();
        if (!ExtensionIds.isRequested(session, high)) {
            return CUSTOMER;
        }
        if (ExtensionIds.extensionOfOrder(high) != Perpetuals.ID) {
            return EXTENSION;
        }
        return switch (ExtensionIds.tagOfOrder(high)) {
            case Perpetuals.TAG_LIQUIDATION -> LIQUIDATION;
            case Perpetuals.TAG_DELEVERAGING -> DELEVERAGING;
            case Perpetuals.TAG_FINAL_SETTLEMENT -> SETTLEMENT;
            default -> EXTENSION;
        };
    }
}
