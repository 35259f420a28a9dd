package io.everbook.venue;

/**
 * The result of an apply.
 *
 * @param executed the number of commands that the exchange executed for this apply.
 * @param awaitingApproval the number of commands that this apply has proposed and that still need a second person.
 * @param remaining the number of commands that are still needed, including those that await approval.
 */
public record VenueResult(int executed, int awaitingApproval, int remaining) {
    /** {@return whether the exchange now matches the file, which only dual control can prevent} */
    public boolean isComplete() {
        return remaining == 0;
    }
}
