package io.everbook.venue;

import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.engine.access.KeyCommandParser;
import io.everbook.engine.access.Keys;
import io.everbook.engine.session.Operator;
import io.everbook.venue.VenueState.Session;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Reads the keys of firms, and the gateway's key. */
final class KeyReader {
    private final Target target;
    private final PublicKeys publicKeys;
    private final Map<String, Subject> holders = new HashMap<>();

    KeyReader(final Target target, final PublicKeys publicKeys) {
        this.target = target;
        this.publicKeys = publicKeys;
        target.live.keys.forEach((subject, key) -> holders.put(key.proof(), subject));
    }

    void read(final int firm, final Value name, final Value value) {
        name.expect(KeyCommandParser.isName(name.text()), "a name of letters, digits and . _ @ -, other than 'auth'");
        read(firm, name.text(), value, KeyRight.TRADER.bit());
    }

    void readGatewayKey(final Value value) {
        read(Operator.PARTICIPANT, "gateways", value,
            KeyRight.bits(KeyRight.TRADER, KeyRight.GATEWAY, KeyRight.JOURNAL));
    }

    private void read(final int firm, final String name, final Value value, final int defaultRights) {
        final Subject subject = target.declare(Subject.ofKey(firm, name), value);
        final ParticipantKey live = target.live.keys.get(subject);
        final ParticipantKey key = value.is("revoked") ? null : key(firm, name, value, defaultRights);
        if (live == null && key == null) {
            target.notes.add(value.remark("there is no key of this name to revoke"));
        }
        if (Objects.equals(live, key)) {
            return;
        }
        value.require(live == null || firm != Operator.PARTICIPANT || !live.has(KeyRight.SYSTEM),
            "differs from the operator's key of this name; a file cannot replace or revoke a key with the right"
                + " system, so use 'everbook participants'");
        if (key == null) {
            target.wanted.keys.remove(subject);
            return;
        }
        check(subject, key, value);
        if (key.isExpired(epochNs(target.now))) {
            value.require(live == null, "the expiry time has passed; to end the key now, declare it as 'revoked'");
            target.notes.add(target.wanted.title(subject) + " is skipped, because it has expired");
        } else if (target.live.hasKeys) {
            value.require(live != null && live.proof().equals(key.proof())
                || !target.live.revokedKeys.contains(Keys.hash(key.proof())),
                "this key was revoked or replaced; give the current key, or delete the entry (only 'everbook"
                    + " participants key' can restore a key)");
            target.wanted.keys.put(subject, key);
            value.require(target.wanted.keysOf(firm).size() <= Keys.PER_PARTICIPANT,
                "a firm can have at most " + Keys.PER_PARTICIPANT + " keys");
        } else {
            target.notes.add("keys are skipped, because this exchange has no remote clients");
        }
    }

    private ParticipantKey key(final int firm, final String name, final Value value, final int defaultRights) {
        if (value.isText()) {
            return new ParticipantKey(0, firm, name, publicKeys.proof(value), defaultRights, List.of(), "", 0);
        }
        final Fields fields = new Fields(value, "key", "rights", "sessions", "from", "expires");
        return new ParticipantKey(0, firm, name, publicKeys.proof(fields.get("key")),
            fields.get("rights", given -> filled(given).bits(Notation.RIGHTS), defaultRights),
            fields.get("sessions", given -> filled(given).list().stream().map(Value::id).toList(), List.of()),
            fields.get("from", KeyReader::networks, ""), fields.get("expires", KeyReader::expiryNs, 0L));
    }

    /** To the engine an empty restriction means none, which is the opposite of what it appears to say. */
    private static Value filled(final Value list) {
        list.require(!list.list().isEmpty(), "the list is empty; fill it or leave the setting out");
        return list;
    }

    private static String networks(final Value value) {
        return filled(value).list().stream().map(network -> {
            final String text = network.text().replace(", ", ",");
            network.expect(!text.isEmpty() && KeyCommandParser.areNetworks(text), "a network such as 10.20.0.0/16");
            return text;
        }).collect(Collectors.joining(","));
    }

    private static long expiryNs(final Value value) {
        return Math.max(1L, value.time(text -> epochNs(
            OffsetDateTime.parse(text.contains(":") ? text.replace(' ', 'T') : text + "T00:00Z").toInstant()),
            "a date or time before the year 2262, such as 2035-06-30 or 2035-06-30T12:00:00Z"));
    }

    private static long epochNs(final Instant time) {
        return Duration.between(Instant.EPOCH, time).toNanos();
    }

    private void check(final Subject subject, final ParticipantKey key, final Value value) {
        value.checked(() -> Commands.key(key));
        final Subject holder = holders.computeIfAbsent(key.proof(), free -> subject);
        value.require(holder.equals(subject), "the same public key is already " + target.wanted.title(holder));
        value.require(!KeyCommandParser.isHmac(key) || KeyCommandParser.hasCustomerRights(key),
            "an HMAC key can have only the rights to trade and to read the drop copy");
        value.require(!key.has(KeyRight.JOURNAL) || key.proof().startsWith("ed25519:"),
            "the right journal needs an Ed25519 key, not a shared secret");
        for (final int id : key.sessions()) {
            final Session session = target.wanted.sessions.get(id);
            value.require(session != null, "session " + id + " is not declared");
            value.require(key.opens(id, session.firm(), session.roles()),
                "session " + id + " belongs to another firm, or has a role that the key's rights lack");
        }
    }
}
