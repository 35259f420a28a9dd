package io.everbook.site.access;

import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.engine.AccessView;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Who may come in, as the log had it at one sequence, arranged for looking up. Safe for several threads.
 */
public final class Keyring {
    /** While the configuration alone says who comes in. */
    public static final Keyring NONE = new Keyring(AccessView.NONE, Map.of());
    /** While a site doesn't know what was revoked: it lets nobody in. */
    public static final Keyring UNKNOWN = new Keyring(AccessView.NONE, Map.of());

    private final AccessView view;
    private final Int2ObjectHashMap<AccessView.Firm> firms = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<ParticipantKey> keys = new Int2ObjectHashMap<>();
    /** Read when first asked for, and handed on: they remember a secret that was right. */
    private final Map<String, Proofs> proofs = new ConcurrentHashMap<>();

    private Keyring(final AccessView view, final Map<String, Proofs> read) {
        this.view = view;
        view.firms().forEach(firm -> firms.put(firm.participant(), firm));
        for (final ParticipantKey key : view.keys()) {
            keys.put(key.id(), key);
            proofs.computeIfAbsent(key.proof(), read::get);
        }
    }

    /** {@return the one that follows this} */
    public Keyring next(final AccessView next) {
        return next == AccessView.NONE ? NONE : new Keyring(next, proofs);
    }

    /** {@return all that it holds} */
    public AccessView view() {
        return view;
    }

    /** {@return the key of the log that proves a claim, expired or not; null: none does} */
    public ParticipantKey find(final Claim claim) {
        final List<ParticipantKey> own =
            view.keys().stream().filter(key -> key.participant() == claim.participant()).toList();
        return own.stream().filter(key -> claim.isKnownTo(proofsOf(key))).findFirst()
            .or(() -> own.stream().filter(key -> claim.isProvedBy(proofsOf(key))).findFirst()).orElse(null);
    }

    private Proofs proofsOf(final ParticipantKey key) {
        return proofs.computeIfAbsent(key.proof(), text -> Proofs.parse(key.name(), text));
    }

    /** Whether a key is in force at a time. Allocates nothing. */
    public boolean holds(final ParticipantKey key, final long timeNs) {
        if (key.id() != 0) {
            return keys.containsKey(key.id()) && !key.isExpired(timeNs);
        }
        final AccessView.Firm firm = firms.get(key.participant());
        return this != UNKNOWN && (firm == null || !firm.isConfiguredRevoked());
    }

    /** Whether a key opens a session of a participant. */
    public boolean opens(final ParticipantKey key, final int session, final int owner) {
        return key.id() == 0 ? key.participant() == owner : view.seats().stream()
            .anyMatch(seat -> seat.session() == session && key.opens(session, owner, seat.roles()));
    }

    /** {@return what a participant may ask of the site} */
    public Quota quota(final int participant) {
        final AccessView.Firm firm = firms.get(participant);
        return firm == null ? Quota.NONE : firm.quota();
    }
}
