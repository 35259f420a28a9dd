package io.everbook.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.everbook.api.EverbookException;
import io.everbook.site.access.SavedText;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts the objects of a target with AES-256-GCM, and authenticates each with its name. Every object has a key of
 * its own, derived from a random salt, so the user's key never wears out. The header stays readable, because it states
 * which key is needed.
 */
final class EncryptedStore implements ObjectStore {
    private static final byte[] MAGIC = "EBE1".getBytes(UTF_8);
    private static final int SALT_BYTES = 32;
    private static final int PREFIX_BYTES = MAGIC.length + SALT_BYTES;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final String HMAC = "HmacSHA256";

    private final SecureRandom random = new SecureRandom();
    private final ObjectStore store;
    private final SecretKeySpec key;

    /** Reports an object that was not encrypted under its name with this key. */
    static final class NotAuthenticException extends EverbookException {
        private static final long serialVersionUID = 1L;

        NotAuthenticException(final String name) {
            super(name + " fails authentication: it was altered, swapped with another object, or not encrypted with"
                + " this key");
        }
    }

    EncryptedStore(final ObjectStore store, final Path keyFile) {
        this(store, new SecretKeySpec(readKey(keyFile), HMAC));
    }

    private EncryptedStore(final ObjectStore store, final SecretKeySpec key) {
        this.store = store;
        this.key = key;
    }

    private static byte[] readKey(final Path file) {
        final String text = SavedText.read("the encryption key", file).strip();
        if (text.matches("\\p{XDigit}{64}")) {
            return HexFormat.of().parseHex(text);
        }
        if (text.matches("[\\p{Alnum}+/_-]{43}=?")) {
            return Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/'));
        }
        throw new EverbookException("the encryption key " + file + " must be one line with 32 random bytes in"
            + " hexadecimal or Base64; create one with 'openssl rand -hex 32'");
    }

    static boolean isEncrypted(final byte[] stored) {
        return stored.length >= PREFIX_BYTES + TAG_BYTES
            && Arrays.equals(stored, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
    }

    @Override
    public String keyId() {
        return HexFormat.of().formatHex(derive("key id".getBytes(UTF_8)), 0, Long.BYTES);
    }

    @Override
    public boolean create(final String name, final byte[] content) {
        if (Catalogue.isHeader(name)) {
            return store.create(name, content);
        }
        final byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        final byte[] stored = ByteBuffer.allocate(PREFIX_BYTES + content.length + TAG_BYTES).put(MAGIC).put(salt)
            .array();
        try {
            cipher(Cipher.ENCRYPT_MODE, name, stored).doFinal(content, 0, content.length, stored, PREFIX_BYTES);
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException(ex);
        }
        return store.create(name, stored);
    }

    @Override
    public byte[] read(final String name) {
        return read(name, Function.identity());
    }

    @Override
    public <T> T read(final String name, final Function<byte[], T> parser) {
        return store.read(name, Catalogue.isHeader(name) ? parser : stored -> parser.apply(decrypt(name, stored)));
    }

    private byte[] decrypt(final String name, final byte[] stored) {
        if (!isEncrypted(stored)) {
            throw new NotAuthenticException(name);
        }
        try {
            return cipher(Cipher.DECRYPT_MODE, name, stored)
                .doFinal(stored, PREFIX_BYTES, stored.length - PREFIX_BYTES);
        } catch (final AEADBadTagException ex) {
            throw new NotAuthenticException(name);
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** The nonce can be constant, because the derived key encrypts only one object. */
    private Cipher cipher(final int mode, final String name, final byte[] stored) throws GeneralSecurityException {
        final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(derive(Arrays.copyOf(stored, PREFIX_BYTES)), "AES"),
            new GCMParameterSpec(TAG_BYTES * Byte.SIZE, new byte[NONCE_BYTES]));
        cipher.updateAAD(name.getBytes(UTF_8));
        return cipher;
    }

    private byte[] derive(final byte[] input) {
        try {
            final Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return mac.doFinal(input);
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException(ex);
        }
    }

    @Override
    public List<String> list(final String folder) {
        return store.list(folder);
    }

    @Override
    public Deletion delete(final String name) {
        return store.delete(name);
    }

    @Override
    public ObjectStore withVersions(final Consumer<String> warnings) {
        return new EncryptedStore(store.withVersions(warnings), key);
    }

    @Override
    public String toString() {
        return store.toString();
    }
}
