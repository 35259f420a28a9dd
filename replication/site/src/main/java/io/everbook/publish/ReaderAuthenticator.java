package io.everbook.publish;

import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.engine.Genesis;
import io.everbook.site.access.Claim;
import io.everbook.site.access.CredentialVerifier;
import io.everbook.site.access.KeyFile;
import io.everbook.site.access.Keyring;
import io.everbook.site.generation.Generation;

import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/**
 * Who may ask a reader, and for whose records: by the keys that the site beside it has written down, and by the
 * configuration. Not thread safe.
 */
final class ReaderAuthenticator {
    /** In place of a firm: all of them. */
    static final int EVERY_FIRM = 0;
    /** In place of a firm: none. */
    static final int NO_FIRM = -1;

    private static final CredentialVerifier.Verdict NOBODY = new CredentialVerifier.Verdict(null, null);

    private final ReadersConfig config;
    private final CredentialVerifier keeper;
    private final ToIntFunction<ParticipantKey> firms;

    private ReaderAuthenticator(final ReadersConfig config, final ToIntFunction<ParticipantKey> firms) {
        this.config = config;
        keeper = config == null ? null : keeper(config);
        this.firms = firms;
    }

    /** For what everybody may ask: whoever it is, is nobody. */
    static ReaderAuthenticator open() {
        return new ReaderAuthenticator(null, key -> NO_FIRM);
    }

    static ReaderAuthenticator ofDropCopy(final ReadersConfig config) {
        return new ReaderAuthenticator(config, key -> key.has(KeyRight.DROP_COPY) ? firmOf(key) : NO_FIRM);
    }

    /** Whoever sends commands has to learn what became of them; a gateway to all sessions, of everybody's. */
    static ReaderAuthenticator ofOutcomes(final ReadersConfig config) {
        return new ReaderAuthenticator(config, key -> {
            if (key.hasRole() && key.has(KeyRight.GATEWAY) && key.sessions().isEmpty()) {
                return EVERY_FIRM;
            }
            return key.has(KeyRight.DROP_COPY) ? firmOf(key) : key.hasRole() ? key.participant() : NO_FIRM;
        });
    }

    private static CredentialVerifier keeper(final ReadersConfig config) {
        return new CredentialVerifier(claim -> Math.max(0, config.authenticator().applyAsInt(claim.credentials())),
            new KeyFile(config.site())::read, Runnable::run);
    }

    private static int firmOf(final ParticipantKey key) {
        return key.participant() == Genesis.OPERATOR_PARTICIPANT ? EVERY_FIRM : key.participant();
    }

    boolean hears(final String source, final ReturnAddress address) {
        return keeper == null || keeper.allows(Claim.of(address.credentials()), source, timeNs())
            && (address.generation() <= 0 || address.generation() <= Generation.read(config.site()).number());
    }

    CredentialVerifier.Verdict check(final String source, final ReturnAddress address) {
        return keeper == null ? NOBODY
            : keeper.request(Claim.of(address.credentials()), source, address.channel(), timeNs()).join();
    }

    /** Whose records a key shows; null is no key. */
    int firm(final ParticipantKey key) {
        return key == null ? NO_FIRM : firms.applyAsInt(key);
    }

    /** The keys as they are now; another object whenever they may have changed. */
    Keyring keyring() {
        return keeper == null ? Keyring.NONE : keeper.keyring();
    }

    /** Whether somebody is still who it was taken for: its key is in force; or it had none, and none has come since. */
    boolean stands(final ParticipantKey key, final Keyring checkedBy) {
        return key == null ? keyring() == checkedBy : keyring().holds(key, timeNs());
    }

    boolean mayAsk(final ParticipantKey key, final long nowNs) {
        return key == null || keeper.mayAsk(key.participant(), nowNs);
    }

    private static long timeNs() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }
}
