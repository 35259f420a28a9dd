package io.everbook.testkit.verify.check;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.client.Loss;

/**
 * Compares the losses reported to clients with the reports of promotions. The other checks accept the absence of any
 * command that a {@link Loss} names, so a loss that no promotion explains has to be caught here.
 */
public final class PromotionLosses {
    private PromotionLosses() {
    }

    /**
     * {@return whether a loss begins exactly after what a promotion kept of its session}
     *
     * @param promotion the report of {@code everbook promote --json}.
     * @param loss      as a client received it.
     */
    public static boolean explains(final JsonObject promotion, final Loss loss) {
        return promotion.get("lastSequence").getAsLong() == loss.lastSequence()
            && promotion.getAsJsonArray("sessions").asList().stream().map(JsonElement::getAsJsonObject)
            .anyMatch(row -> row.get("session").getAsInt() == loss.session()
                && row.get("keptCommand").getAsLong() + 1 == loss.firstCommand()
                && row.get("keptEvent").getAsLong() + 1 == loss.firstEvent());
    }
}
