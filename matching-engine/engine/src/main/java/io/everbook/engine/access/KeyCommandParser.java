package io.everbook.engine.access;

import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.DefineKeyDecoder;

import java.util.ArrayList;
import java.util.List;

/** Decodes a key from its command and validates that sites can parse its text fields. */
public final class KeyCommandParser {
    /** Starts the proof of a key whose secret gateways derive from a master key. Sites cannot verify such a key. */
    public static final String HMAC = "hmac:";
    /** The rights that a customer can use at a gateway. */
    public static final int CUSTOMER_RIGHTS = KeyRight.bits(KeyRight.TRADER, KeyRight.DROP_COPY);
    /** The reason for refusing a key that {@link #hasSmallOrder}. */
    public static final String SMALL_ORDER =
        "the Ed25519 public key has small order, so anyone could sign for it; generate a new key pair";

    static final int RIGHTS = KeyRight.bits(KeyRight.values());

    private static final String NAME = "\\p{Alnum}[\\w.@-]*";
    private static final String PROOF = "(ed25519|pbkdf2:[1-9]\\d{3,5}:([0-9a-f]{2})+):[0-9a-f]{64}|"
        + HMAC + "[0-9a-f]{8}:[0-9a-f]{32}";
    /** The y of the points of order 1, 2, 4 and 8, little-endian, with either sign of x. 0 and 1 can have p added. */
    private static final String SMALL_ORDER_KEYS = "(?i)ed25519:(0[01]0{60}[08]0|e[cde]f{60}[7f]f"
        + "|26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc[08]5"
        + "|c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03[7f]a)";
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final String IPV4 = OCTET + "(\\." + OCTET + "){3}(/(3[0-2]|[12]?\\d))?";
    private static final String GROUP = "\\p{XDigit}{1,4}";
    private static final String GROUPS = "(" + GROUP + "(:" + GROUP + ")*)?";
    private static final String IPV6 = "((" + GROUP + ":){7}" + GROUP + "|(?!(:*+\\p{XDigit}++){8})" + GROUPS + "::"
        + GROUPS + ")(/(12[0-8]|1[01]\\d|[1-9]?\\d))?";

    private KeyCommandParser() {
    }

    /** {@return the key that a command defines, well formed or not; earlier versions have only eight rights} */
    public static ParticipantKey read(final int id, final DefineKeyDecoder command, final boolean hasMoneyRights) {
        final List<Integer> sessions = new ArrayList<>();
        for (int i = 0; i < DefineKeyDecoder.sessionsLength(); i++) {
            if (command.sessions(i) != 0) {
                sessions.add(command.sessions(i));
            }
        }
        return new ParticipantKey(id, command.participant(), command.name(), command.proof(),
            command.rights().getRaw() | (hasMoneyRights ? NamedFields.furtherRights(command) << Byte.SIZE : 0),
            List.copyOf(sessions), command.networks(), command.expireTimeNs());
    }

    /** Whether all fields are valid. */
    public static boolean isRight(final ParticipantKey key) {
        return isName(key.name()) && isProof(key.proof()) && areNetworks(key.networks())
            && key.rights() > 0 && key.rights() <= RIGHTS && (!isHmac(key) || hasCustomerRights(key));
    }

    /** Whether it has no right beyond those that a customer can use at a gateway. */
    public static boolean hasCustomerRights(final ParticipantKey key) {
        return (key.rights() & ~CUSTOMER_RIGHTS) == 0;
    }

    public static boolean isHmac(final ParticipantKey key) {
        return key.proof().startsWith(HMAC);
    }

    /** Whether a text is a valid key name. */
    public static boolean isName(final String text) {
        return text.matches(NAME) && !ParticipantKey.CONFIGURED.equalsIgnoreCase(text);
    }

    /** Whether it is a public key, a slow digest, or a master key's id and a salt. */
    public static boolean isProof(final String text) {
        return text.matches(PROOF);
    }

    /** Whether it is an Ed25519 key for which signatures can be made without a private key. */
    public static boolean hasSmallOrder(final String proof) {
        return proof.matches(SMALL_ORDER_KEYS);
    }

    /** Whether a text is empty or a comma-separated list of addresses and networks. */
    public static boolean areNetworks(final String text) {
        boolean all = true;
        for (final String network : text.split(",", -1)) {
            all &= network.matches(IPV4) || network.matches(IPV6);
        }
        return all || text.isEmpty();
    }
}
