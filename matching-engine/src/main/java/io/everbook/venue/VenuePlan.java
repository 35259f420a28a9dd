package io.everbook.venue;

import java.util.List;

/**
 * The difference between a venue file and an exchange.
 *
 * @param changes what an apply adds, changes and removes; empty if the exchange matches the file.
 * @param kept what the exchange has and the file does not mention. An apply leaves it as it is.
 * @param notes what the file asks for and an apply does not do, with the reason.
 * @param commands the number of commands that an apply sends.
 * @param approvals how many of them need a second person.
 */
public record VenuePlan(List<Change> changes, List<String> kept, List<String> notes, int commands, int approvals) {
    /** What happens to an entry. */
    public enum Action {
        /** The entry is new. */
        ADD,
        /** Some of its settings change. */
        CHANGE,
        /** The file declares it as removed or revoked. */
        REMOVE
    }

    /**
     * The change of one entry. The texts are for people, and their wording may change.
     *
     * @param action what happens.
     * @param subject the entry, such as {@code instrument BTC/USDT}.
     * @param detail the settings, such as {@code tick 0.01 -> 0.05}, and any effect on orders or connections.
     * @param line the entry's line in the file.
     */
    public record Change(Action action, String subject, String detail, int line) {
        @Override
        public String toString() {
            return "+~-".charAt(action.ordinal()) + " " + subject + (detail.isEmpty() ? "" : ": " + detail);
        }
    }
}
