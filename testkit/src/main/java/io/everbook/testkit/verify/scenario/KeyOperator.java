package io.everbook.testkit.verify.scenario;

import io.everbook.api.Command;
import io.everbook.api.DefineKey;
import io.everbook.api.RevokeKey;
import io.everbook.site.access.NewKey;
import io.everbook.testkit.verify.run.RunContext;

/** Sends operator commands that change the keys of a participant while it trades. */
final class KeyOperator {
    private static final int PARTICIPANT = 11;

    private final RunContext context;

    KeyOperator(final RunContext context) {
        this.context = context;
    }

    /** Adds or changes a key, and gives its credentials. */
    String define(final String name, final long expireTimeNs) {
        final NewKey key = NewKey.pair();
        send(new DefineKey().participant(PARTICIPANT).name(name).proof(key.known()).expireTimeNs(expireTimeNs));
        return PARTICIPANT + ":" + key.own();
    }

    void revoke(final String name) {
        send(new RevokeKey().participant(PARTICIPANT).name(name));
    }

    private void send(final Command<?> command) {
        context.clients().administer(command);
        context.poll();
    }
}
