package io.everbook.site.access;

import io.everbook.client.Credentials;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * The secret with which an application logs on to the site in its own process, as any participant. It is random, is
 * never stored, and does not exist until the application asks for it. Thread safe.
 */
public final class LocalKey {
    private static final int LENGTH = 32;

    private volatile String secret;

    /** Creates a key that authenticates no claim yet. */
    public LocalKey() {
    }

    public synchronized Credentials credentials(final int participant) {
        if (secret == null) {
            final byte[] random = new byte[LENGTH];
            new SecureRandom().nextBytes(random);
            secret = HexFormat.of().formatHex(random);
        }
        return Credentials.of(text(participant));
    }

    /** Whether a claim presents this secret. */
    public boolean proves(final Claim claim) {
        return secret != null && MessageDigest.isEqual(text(claim.participant()), claim.credentials());
    }

    private byte[] text(final int participant) {
        return (participant + ":" + secret).getBytes(StandardCharsets.US_ASCII);
    }
}
