package io.everbook.client;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.security.CredentialsSupplier;
import io.everbook.api.EverbookException;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * How a participant proves who it is: by a secret that it shares with the sites and sends them, written
 * {@code participant:secret}, or by an Ed25519 key of its own, which never leaves its machine, written
 * {@code participant:ed25519:} and the private key in hexadecimal.
 *
 * <p>With a key, a logon is the answer to a challenge that is never put twice, and a request is good for one address of
 * the answers alone: whoever hears them can open nothing. Not thread safe.
 */
public final class Credentials implements CredentialsSupplier {
    /** Behind a participant's number and a colon: it proves itself by a key. */
    public static final String KEY = "ed25519:";

    private static final byte[] KEY_HEADER = HexFormat.of().parseHex("302e020100300506032b657004220420");

    private final String participant;
    private final byte[] shown;
    private final PrivateKey key;
    private byte[] channel;
    private byte[] request;

    private Credentials(final String participant, final byte[] shown, final PrivateKey key) {
        this.participant = participant;
        this.shown = shown;
        this.key = key;
    }

    /**
     * Reads them.
     *
     * @param credentials {@code participant:secret}, or {@code participant:ed25519:KEY}; ASCII.
     * @return the credentials.
     * @throws EverbookException if they name a key that is none.
     */
    public static Credentials of(final byte[] credentials) {
        final String text = new String(credentials, StandardCharsets.US_ASCII);
        final int secret = text.indexOf(':') + 1;
        if (secret == 0 || !text.startsWith(KEY, secret)) {
            return new Credentials("", credentials, null);
        }
        final String participant = text.substring(0, secret - 1);
        return new Credentials(participant, ascii(participant + ':' + KEY), key(text.substring(secret)));
    }

    /**
     * A private key as other programs read it.
     *
     * @param secret {@code ed25519:KEY}.
     * @return the bytes of its PKCS#8, which PEM has in Base64.
     * @throws IllegalArgumentException if the key isn't hexadecimal.
     */
    public static byte[] pkcs8(final String secret) {
        final byte[] bytes = HexFormat.of().parseHex(secret.substring(KEY.length()).trim());
        final byte[] encoded = Arrays.copyOf(KEY_HEADER, KEY_HEADER.length + bytes.length);
        System.arraycopy(bytes, 0, encoded, KEY_HEADER.length, bytes.length);
        return encoded;
    }

    private static PrivateKey key(final String secret) {
        try {
            return KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(pkcs8(secret)));
        } catch (final IllegalArgumentException | GeneralSecurityException ex) {
            throw new EverbookException("cannot read the private key after '" + KEY + "': expected 64 hexadecimal"
                + " digits, as written by './everbook key'", ex);
        }
    }

    @Override
    public byte[] encodedCredentials() {
        return shown.clone();
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        return key == null ? shown.clone() : sign(logon(participant, encodedChallenge));
    }

    /**
     * What a request carries.
     *
     * @param responseChannel where it is to be answered.
     * @return the secret, or a signature that is good for this channel alone.
     */
    public byte[] forRequest(final byte[] responseChannel) {
        if (key == null) {
            return shown;
        }
        if (!Arrays.equals(channel, responseChannel)) {
            final String endpoint = endpoint(new String(responseChannel, StandardCharsets.US_ASCII));
            channel = responseChannel.clone();
            request = ascii(participant + ':' + KEY + endpoint + '/'
                + HexFormat.of().formatHex(sign(request(participant, endpoint))));
        }
        return request;
    }

    /**
     * What is signed to log on.
     *
     * @param participant who does.
     * @param challenge   that the site has put.
     * @return the bytes.
     */
    public static byte[] logon(final String participant, final byte[] challenge) {
        final byte[] text = ascii("everbook logon " + participant + ' ');
        final byte[] message = Arrays.copyOf(text, text.length + challenge.length);
        System.arraycopy(challenge, 0, message, text.length, challenge.length);
        return message;
    }

    /**
     * What is signed to ask something.
     *
     * @param participant who does.
     * @param endpoint    where the answers are to go, as {@link #endpoint} tells it.
     * @return the bytes.
     */
    public static byte[] request(final String participant, final String endpoint) {
        return ascii("everbook request " + participant + ' ' + endpoint);
    }

    /**
     * Where a channel leads.
     *
     * @param channel of Aeron.
     * @return address:port, or {@code ipc} within a machine.
     */
    public static String endpoint(final String channel) {
        return ChannelUri.parse(channel).get(CommonContext.ENDPOINT_PARAM_NAME, "ipc");
    }

    private byte[] sign(final byte[] message) {
        try {
            final Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(key);
            signature.update(message);
            return signature.sign();
        } catch (final GeneralSecurityException ex) {
            throw new EverbookException("this Java runtime cannot sign with Ed25519; use a runtime that supports it",
                ex);
        }
    }

    private static byte[] ascii(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
