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
 * Authenticates requests to a reader and decides whose records they may see. It uses the local site's key file and the
 * configuration. Not thread safe.
 */
final class ReaderAuthenticator {
    /** The firm id that stands for all firms. */
    static final int EVERY_FIRM = 0;
    /** The firm id that stands for no firm. */
    static final int NO_FIRM = -1;

    private static final CredentialVerifier.Verdict ANONYMOUS = new CredentialVerifier.Verdict(null, null);

    private final ReadersConfig config;
    private final CredentialVerifier verifier;
    private final ToIntFunction<ParticipantKey> firms;

    private ReaderAuthenticator(final ReadersConfig config, final ToIntFunction<ParticipantKey> firms) {
        this.config = config;
        verifier = config == null ? null : verifier(config);
        this.firms = firms;
    }

    /** Returns an authenticator for public data, which treats every requester as anonymous. */
    static ReaderAuthenticator open() {
        return new ReaderAuthenticator(null, key -> NO_FIRM);
    }

    static ReaderAuthenticator ofDropCopy(final ReadersConfig config) {
        return new ReaderAuthenticator(config, key -> key.has(KeyRight.DROP_COPY) ? firmOf(key) : NO_FIRM);
    }

    /** A key that can send commands may query their outcomes. A gateway key for all sessions may query all outcomes. */
    static ReaderAuthenticator ofOutcomes(final ReadersConfig config) {
        return new ReaderAuthenticator(config, key -> {
            if (key.hasRole() && key.has(KeyRight.GATEWAY) && key.sessions().isEmpty()) {
                return EVERY_FIRM;
            }
            return key.has(KeyRight.DROP_COPY) ? firmOf(key) : key.hasRole() ? key.participant() : NO_FIRM;
        });
    }

    private static CredentialVerifier verifier(final ReadersConfig config) {
        return new CredentialVerifier(claim -> Math.max(0, config.authenticator().applyAsInt(claim.credentials())),
            new KeyFile(config.site())::read, Runnable::run);
    }

    private static int firmOf(final ParticipantKey key) {
        return key.participant() == Genesis.OPERATOR_PARTICIPANT ? EVERY_FIRM : key.participant();
    }

    boolean admits(final String source, final ReturnAddress address) {
        return verifier == null || verifier.allows(Claim.of(address.credentials()), source, timeNs())
            && (address.generation() <= 0 || address.generation() <= Generation.read(config.site()).number());
    }

    CredentialVerifier.Verdict check(final String source, final ReturnAddress address) {
        return verifier == null ? ANONYMOUS
            : verifier.request(Claim.of(address.credentials()), source, address.channel(), timeNs()).join();
    }

    /** Returns the firm whose records the key may see. The key may be null. */
    int firm(final ParticipantKey key) {
        return key == null ? NO_FIRM : firms.applyAsInt(key);
    }

    /** Returns the current keys. The instance changes whenever the keys may have changed. */
    Keyring keyring() {
        return verifier == null ? Keyring.NONE : verifier.keyring();
    }

    /** Whether an earlier check still holds: the key is still valid, or there was none and the keyring is unchanged. */
    boolean stands(final ParticipantKey key, final Keyring checkedBy) {
        return key == null ? keyring() == checkedBy : keyring().holds(key, timeNs());
    }

    boolean mayAsk(final ParticipantKey key, final long nowNs) {
        return key == null || verifier.mayAsk(key.participant(), nowNs);
    }

    private static long timeNs() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }
}
