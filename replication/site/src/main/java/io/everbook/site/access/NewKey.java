package io.everbook.site.access;

import io.everbook.api.EverbookException;
import io.everbook.client.Credentials;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * A newly generated random credential for a participant.
 *
 * @param own the secret or private key, which the participant keeps.
 * @param known the digest or public key, which the sites store.
 */
public record NewKey(String own, String known) {
    private static final int KEY_LENGTH = 32;
    private static final int SECRET_LENGTH = 16;

    /** {@return a new Ed25519 key pair} */
    public static NewKey pair() {
        try {
            final KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            return new NewKey(Credentials.KEY + hex(pair.getPrivate()), Credentials.KEY + hex(pair.getPublic()));
        } catch (final GeneralSecurityException ex) {
            throw new EverbookException("this Java runtime lacks Ed25519; use one that has it", ex);
        }
    }

    /** {@return a random secret and its digest} */
    public static NewKey secret() {
        final byte[] bytes = new byte[SECRET_LENGTH];
        new SecureRandom().nextBytes(bytes);
        final String text = HexFormat.of().formatHex(bytes);
        return new NewKey(text, SecretDigest.ofRandom(text));
    }

    /** An encoded key ends with the key itself. */
    private static String hex(final Key key) {
        final byte[] encoded = key.getEncoded();
        return HexFormat.of().formatHex(encoded, encoded.length - KEY_LENGTH, encoded.length);
    }
}
