package io.everbook.client;

import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the numbers of a session's commands that were lost in a promotion. A placeholder is sent for each, so that
 * later commands keep their numbers and no number ever identifies two commands. It is used only by the client's thread.
 */
final class LostCommands {
    private final List<Loss> losses = new ArrayList<>();
    private long first = 1;
    private long last;
    private long cursor = 1;

    void add(final Loss loss) {
        losses.add(loss);
        first = loss.firstCommand();
        last = loss.lastCommand();
        cursor = first;
    }

    boolean contains(final long number) {
        for (int i = 0; i < losses.size(); i++) {
            if (number >= losses.get(i).firstCommand() && number <= losses.get(i).lastCommand()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the last command that the exchange must still have, given the last acknowledged command. */
    long keptOf(final long answered) {
        return answered == last ? Math.min(answered, first - 1) : answered;
    }

    void sendAgainFrom(final long number) {
        cursor = Math.max(first, number);
    }

    boolean hasToSend() {
        return cursor <= last;
    }

    long cursor() {
        return cursor;
    }

    void sent() {
        cursor++;
    }
}
