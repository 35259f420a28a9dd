package io.everbook.site.access;

import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.engine.AccessView;
import io.everbook.engine.access.IndexedList;
import io.everbook.engine.access.KeyCommandParser;
import io.everbook.engine.access.Keys;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;

/** The keys and quotas in force at one sequence, indexed for lookup. Thread safe. */
public final class Keyring {
    /** The keyring while only the configuration defines credentials. */
    public static final Keyring NONE = new Keyring(AccessView.NONE, Map.of());
    /** The keyring while the revocations are unknown. It authorises no client. */
    public static final Keyring UNKNOWN = new Keyring(AccessView.NONE, Map.of());

    private final AccessView view;
    private final IndexedList<AccessView.Firm> firms;
    private final IndexedList<AccessView.Seat> seats;
    private final IndexedList<ParticipantKey> keys;
    /** Parsed proofs by participant and text. Successive keyrings share them, as they cache a verified secret. */
    private final Map<Integer, Map<String, Proofs>> proofs;

    private Keyring(final AccessView view, final Map<Integer, Map<String, Proofs>> proofs) {
        this.view = view;
        this.proofs = proofs;
        firms = IndexedList.from(view.firms(), AccessView.Firm::participant);
        seats = IndexedList.from(view.seats(), AccessView.Seat::session);
        keys = IndexedList.from(view.keys(), Keys::indexKey);
    }

    /** {@return the keyring for a later view} */
    public Keyring next(final AccessView next) {
        return next == AccessView.NONE ? NONE : next == view ? this
            : new Keyring(next, view == AccessView.NONE ? new ConcurrentHashMap<>() : proofs);
    }

    /** Visits each participant whose quota may differ from that in an earlier keyring, possibly twice. */
    public void forEachChangedSince(final Keyring earlier, final IntConsumer action) {
        firms.forEachNotIn(earlier.firms, firm -> action.accept(firm.participant()));
        earlier.firms.forEachNotIn(firms, firm -> action.accept(firm.participant()));
    }

    /** {@return the underlying view} */
    public AccessView view() {
        return view;
    }

    /** {@return the key that matches a claim, even if it has expired, or null} */
    public ParticipantKey find(final Claim claim) {
        final List<ParticipantKey> own = Keys.ofParticipant(keys, claim.participant());
        final Map<String, Proofs> cached = proofs.get(claim.participant());
        if (cached != null) {
            cached.keySet().retainAll(own.stream().map(ParticipantKey::proof).toList());
        }
        return own.stream().filter(key -> claim.isKnownTo(proofsOf(key))).findFirst()
            .or(() -> own.stream().filter(key -> claim.isProvedBy(proofsOf(key))).findFirst()).orElse(null);
    }

    private Proofs proofsOf(final ParticipantKey key) {
        if (KeyCommandParser.isHmac(key)) {
            return Proofs.NONE;
        }
        return proofs.computeIfAbsent(key.participant(), participant -> new ConcurrentHashMap<>())
            .computeIfAbsent(key.proof(), text -> Proofs.of(key));
    }

    /** Whether a key is in force at a time. Allocates nothing. */
    public boolean holds(final ParticipantKey key, final long timeNs) {
        if (key.id() != 0) {
            return keys.find(Keys.indexKey(key)) != null && !key.isExpired(timeNs);
        }
        final AccessView.Firm firm = firms.find(key.participant());
        return this != UNKNOWN && (firm == null || !firm.isConfiguredRevoked());
    }

    /** Whether a key is authorised for a participant's session. */
    public boolean opens(final ParticipantKey key, final int session, final int owner) {
        final AccessView.Seat seat = seats.find(session);
        return key.id() == 0 ? key.participant() == owner : seat != null && key.opens(session, owner, seat.roles());
    }

    public Quota quota(final int participant) {
        final AccessView.Firm firm = firms.find(participant);
        return firm == null ? Quota.NONE : firm.quota();
    }
}
