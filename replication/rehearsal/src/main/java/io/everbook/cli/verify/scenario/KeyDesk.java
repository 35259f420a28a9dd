package io.everbook.cli.verify.scenario;

import io.everbook.api.Command;
import io.everbook.api.DefineKey;
import io.everbook.api.RevokeKey;
import io.everbook.cli.verify.stage.Stage;
import io.everbook.site.access.NewKey;

/**
 * The operator at work on the keys of a participant that trades meanwhile.
 */
final class KeyDesk {
    private static final int PARTICIPANT = 11;

    private final Stage stage;

    /** Switches to the newest rules, once the sites have had time to tell that they know them. */
    KeyDesk(final Stage stage) {
        this.stage = stage;
        stage.upgradeLogic();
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
        stage.clients().administer(command);
        stage.look();
    }
}
