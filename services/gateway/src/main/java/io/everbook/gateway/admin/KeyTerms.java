package io.everbook.gateway.admin;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.everbook.api.DefineKey;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.client.Credentials;
import io.everbook.engine.access.KeyCommandParser;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.state.Memo;
import io.everbook.protocol.DefineKeyDecoder;

import java.io.IOException;
import java.io.StringReader;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.everbook.gateway.admin.AdminError.INVALID;

/** The body of a request for a key. Parsing is strict, so that a misspelt restriction is never ignored. */
final class KeyTerms {
    /** An Ed25519 key as PEM without white space: RFC 8410's header and 32 bytes. */
    private static final Pattern PEM =
        Pattern.compile("-----BEGINPUBLICKEY-----MCowBQYDK2VwAyEA([A-Za-z0-9+/]{43}=)-----ENDPUBLICKEY-----");

    private boolean isReadOnly;
    private String publicKey;
    private String networks = "";
    private long expireTimeNs;

    KeyTerms(final String body) {
        final JsonReader reader = new JsonReader(new StringReader(body.isBlank() ? "{}" : body));
        reader.setStrictness(Strictness.STRICT);
        final Set<String> seen = new HashSet<>();
        try {
            for (reader.beginObject(); reader.hasNext();) {
                final String field = reader.nextName();
                INVALID.unless(seen.add(field), field + " is given twice");
                read(field, reader);
            }
            reader.endObject();
            INVALID.unless(reader.peek() == JsonToken.END_DOCUMENT, "the body must be one JSON object");
        } catch (final IOException | IllegalStateException | NumberFormatException ex) {
            throw INVALID.of("the body is malformed at " + Memo.printable(reader.getPath()) + "; expected a JSON object"
                + " with readOnly as a boolean, publicKey and networks as strings, and expireTime as an integer");
        }
    }

    private void read(final String field, final JsonReader reader) throws IOException {
        switch (field) {
            case "readOnly" -> isReadOnly = reader.nextBoolean();
            case "publicKey" -> publicKey = proof(reader.nextString().replaceAll("\\s", ""));
            case "networks" -> {
                networks = String.join(",", Stream.of(reader.nextString().split(",", -1)).map(String::strip).toList());
                INVALID.unless(
                    networks.length() <= DefineKeyDecoder.networksLength() && KeyCommandParser.areNetworks(networks),
                    "networks is '" + Memo.printable(networks) + "'; expected up to 128 characters of addresses or"
                    + " networks, such as 192.0.2.7,10.20.0.0/16");
            }
            case "expireTime" -> {
                final long timeMs = reader.nextLong();
                expireTimeNs = TimeUnit.MILLISECONDS.toNanos(timeMs);
                INVALID.unless(timeMs == 0 || timeMs > System.currentTimeMillis() && expireTimeNs < Long.MAX_VALUE,
                    "expireTime is " + timeMs + "; expected a future time in milliseconds since 1970");
            }
            default -> throw INVALID.of("the field '" + Memo.printable(field) + "' is unknown; expected readOnly,"
                + " publicKey, networks or expireTime");
        }
    }

    private static String proof(final String text) {
        final Matcher pem = PEM.matcher(text);
        INVALID.unless(pem.matches(), "publicKey must be an Ed25519 public key in PEM format");
        final String proof = Credentials.KEY + HexFormat.of().formatHex(Base64.getDecoder().decode(pem.group(1)));
        INVALID.unless(!KeyCommandParser.hasSmallOrder(proof), KeyCommandParser.SMALL_ORDER);
        return proof;
    }

    /** Each command has a new salt, so a secret that was revoked or lost in a promotion never becomes valid again. */
    DefineKey command(final int customer, final String name, final MasterKey master) {
        INVALID.unless(publicKey != null || master != null,
            "publicKey is required, because this gateway has no hmac.masterKeyFiles");
        return new DefineKey().participant(customer).name(name).networks(networks).expireTimeNs(expireTimeNs)
            .proof(publicKey != null ? publicKey : master.newKey(customer, name).known()).rights(right());
    }

    /** Whether the same request could have created this key. */
    boolean describe(final ParticipantKey key) {
        return (publicKey == null ? KeyCommandParser.isHmac(key) : publicKey.equals(key.proof()))
            && key.rights() == right().bit() && key.networks().equals(networks) && key.expireTimeNs() == expireTimeNs;
    }

    private KeyRight right() {
        return isReadOnly ? KeyRight.DROP_COPY : KeyRight.TRADER;
    }
}
