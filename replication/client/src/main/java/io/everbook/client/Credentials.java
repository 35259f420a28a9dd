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
 * The credentials with which a participant authenticates. They are either a shared secret, written as
 * {@code participant:secret}, which is sent to the sites, or an Ed25519 private key, written as
 * {@code participant:ed25519:KEY} with the key in hexadecimal, which never leaves the host.
 *
 * <p>With a key, a logon signs a challenge that is never repeated, and a request is signed for one response address. An
 * eavesdropper therefore cannot reuse either to gain access. This class is not thread safe.
 */
public final class Credentials implements CredentialsSupplier {
    /** The prefix, after the participant id and a colon, that marks credentials as an Ed25519 key. */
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
     * Parses credentials.
     *
     * @param credentials {@code participant:secret}, or {@code participant:ed25519:KEY}; ASCII.
     * @return the credentials.
     * @throws EverbookException if they contain an invalid private key.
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
     * Converts a private key to the PKCS#8 format that other programs read.
     *
     * @param secret {@code ed25519:KEY}.
     * @return the PKCS#8 bytes, which a PEM file contains in Base64.
     * @throws IllegalArgumentException if the key is not hexadecimal.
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
                + " digits, as written by 'everbook key'", ex);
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
     * Returns the credentials to send with a request.
     *
     * @param responseChannel the Aeron channel for the response.
     * @return the secret, or a signature that is valid only for this channel.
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
     * Builds the message that is signed for a logon.
     *
     * @param participant the participant id.
     * @param challenge the challenge that the site has sent.
     * @return the bytes to sign.
     */
    public static byte[] logon(final String participant, final byte[] challenge) {
        final byte[] text = ascii("everbook logon " + participant + ' ');
        final byte[] message = Arrays.copyOf(text, text.length + challenge.length);
        System.arraycopy(challenge, 0, message, text.length, challenge.length);
        return message;
    }

    /**
     * Builds the message that is signed for a request.
     *
     * @param participant the participant id.
     * @param endpoint the response address, as returned by {@link #endpoint}.
     * @return the bytes to sign.
     */
    public static byte[] request(final String participant, final String endpoint) {
        return ascii("everbook request " + participant + ' ' + endpoint);
    }

    /**
     * Extracts the endpoint from an Aeron channel.
     *
     * @param channel the channel URI.
     * @return {@code address:port}, or {@code ipc} if the channel has no endpoint.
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
