package io.everbook.gateway.transport;

import io.everbook.api.ParticipantKey;
import io.everbook.gateway.keys.Hmac;
import io.everbook.gateway.keys.HmacSecrets;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.site.access.Networks;

import java.security.MessageDigest;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * Checks HMAC signatures on the gateway's thread. A check costs less than parsing its request, and a secret of 256 bits
 * cannot be guessed, so a right signature passes no queue or throttle with which another customer could block it.
 */
final class HmacChecker {
    private static final int WARNINGS_MAX = 64;

    private final Set<String> missing = new HashSet<>();
    private final HmacSecrets secrets;
    private final Consumer<String> messages;

    HmacChecker(final HmacSecrets secrets, final Consumer<String> messages) {
        this.secrets = secrets;
        this.messages = messages;
    }

    /** The secret is never accepted as a password. */
    boolean accepts(final ParticipantKey key, final String address, final CustomerAuthenticator.Proof proof) {
        final String secret = secrets.secret(key);
        if (secret == null && missing.size() < WARNINGS_MAX && missing.add(MasterKey.idOf(key))) {
            messages.accept("HMAC keys of the master key " + MasterKey.idOf(key) + " are refused, because it is not in"
                + " hmac.masterKeyFiles; the first was the key " + key.name() + " of participant " + key.participant());
        }
        if (secret == null || !key.networks().isEmpty() && !Networks.hold(key.networks(), address + ":0")) {
            return false;
        }
        return proof.secret() == null
            && MessageDigest.isEqual(Hmac.of(secret.getBytes(US_ASCII), proof.message()), proof.signature());
    }
}
