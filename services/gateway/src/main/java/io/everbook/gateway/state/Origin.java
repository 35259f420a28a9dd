package io.everbook.gateway.state;

import io.everbook.api.extension.ExtensionIds;
import io.everbook.perpetuals.Perpetuals;

import java.util.UUID;

/** Who has caused an order. All but a customer's are requested by an extension and belong to the operator session. */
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
