package io.everbook.site.generation;

import io.everbook.protocol.StandbyAction;

import java.util.concurrent.CompletableFuture;

/**
 * What an operator asks of one site.
 *
 * @param sites a bit for each by its id: the members to be, or the heir.
 */
public record AdminRequest(
    StandbyAction action, int sites, boolean isForced, boolean keepsTrading, Attribution mandate) {
    /** What came of it: a report, a line {@code name=value} each, or why nothing was done. */
    public record Answer(boolean isDone, String text) {
    }

    /** One that waits for the site's answer, since a time of {@link System#nanoTime()}. */
    public record Taken(AdminRequest order, long sinceNs, boolean needsTwoPersons, CompletableFuture<Answer> answer) {
    }

    /** {@return the same, in the name of who has proved to be that person} */
    public AdminRequest by(final String person) {
        return new AdminRequest(action, sites, isForced, keepsTrading, new Attribution(person, mandate.reason()));
    }
}
