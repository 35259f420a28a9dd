package io.everbook.site.access;

import io.everbook.api.EverbookException;
import io.everbook.client.Credentials;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.NamedParameterSpec;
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
        return pair(new SecureRandom());
    }

    /**
     * Derives what the sites store from an existing credential.
     *
     * @param own a private key or a secret, without the participant's id.
     * @throws EverbookException if a private key is malformed.
     */
    public static NewKey of(final String own) {
        if (!own.startsWith(Credentials.KEY)) {
            return new NewKey(own, SecretDigest.slow(own));
        }
        if (!own.matches(Credentials.KEY + "\\p{XDigit}{64}")) {
            throw new EverbookException("a private key must have 64 hexadecimal digits after " + Credentials.KEY);
        }
        return pair(new Seed(HexFormat.of().parseHex(own.substring(Credentials.KEY.length()))));
    }

    private static NewKey pair(final SecureRandom random) {
        try {
            final KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
            generator.initialize(NamedParameterSpec.ED25519, random);
            final KeyPair pair = generator.generateKeyPair();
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

    /** The JDK derives a public key only while it generates the private one, which is the random bytes themselves. */
    private static final class Seed extends SecureRandom {
        private static final long serialVersionUID = 1L;

        private final byte[] privateKey;

        Seed(final byte[] privateKey) {
            this.privateKey = privateKey;
        }

        @Override
        public void nextBytes(final byte[] bytes) {
            System.arraycopy(privateKey, 0, bytes, 0, bytes.length);
        }
    }
}
