package io.everbook.cli.support;

import io.everbook.api.internal.Feature;
import io.everbook.site.MoneyStatus;
import io.everbook.site.PeerStatus;

import java.util.LinkedHashMap;
import java.util.Map;

/** Shows a site's safe mark and open withdrawals. */
public final class MoneySummary {
    private MoneySummary() {
    }

    /** {@return whether a site's build and logic version have a safe mark} */
    public static boolean isIn(final PeerStatus status) {
        return status.money() != null && Feature.SAFE_MARK.isIn(status.logicVersion());
    }

    /**
     * Prints the lines, and adds the JSON object {@code money}.
     *
     * @param money  what to show.
     * @param report the command's output.
     */
    public static void print(final MoneyStatus money, final Report report) {
        report.line("safe mark at sequence %d, level %s, advanced %s", money.safeSequence(), money.level(),
            money.intervalMs() == 0 ? "on demand" : "every " + money.intervalMs() + " ms");
        report.line("withdrawals: %d held, %d committed%s, %d released, %d claimed; closed channels: %d", money.held(),
            money.committed(), money.committed() == 0 ? "" : " (the oldest has waited " + money.waitingMs() + " ms)",
            money.released(), money.claimed(), money.closedChannels());
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("safeSequence", money.safeSequence());
        fields.put("level", money.level().name());
        fields.put("intervalMs", money.intervalMs());
        fields.put("waitingMs", money.waitingMs());
        fields.put("held", money.held());
        fields.put("committed", money.committed());
        fields.put("released", money.released());
        fields.put("claimed", money.claimed());
        fields.put("closedChannels", money.closedChannels());
        report.field("money", fields);
    }
}
