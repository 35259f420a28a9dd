package io.everbook.gateway.transport;

import io.everbook.api.JournalRecord;
import io.everbook.api.ParticipantKey;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.protocol.DefineKeyDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.RecoverKeyDecoder;
import io.everbook.protocol.RevokeKeyDecoder;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Notifies connections and subscriptions when their key is revoked, is replaced or expires, or their participant is
 * logged out. A key is checked only when a record concerns its participant. It is used only by the gateway's thread.
 */
public final class KeyWatch implements ExchangeViewListener {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    /** The participant whose keys RecoverKey replaces. */
    private static final int OPERATOR = 1;

    private final Map<Object, Watch> watches = new HashMap<>();
    private final Map<Integer, Set<Object>> holders = new HashMap<>();
    private final Deadlines<Object> expiries = new Deadlines<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Predicate<ParticipantKey> isInForce;

    /** Why a holder has lost its access. */
    public enum Cause {
        KEY_ENDED("the key is revoked or has expired"),
        LOGGED_OUT("the operator has disconnected the participant");

        private final String text;

        Cause(final String text) {
            this.text = text;
        }

        /** {@return the explanation for the customer} */
        public String text() {
            return text;
        }
    }

    private record Watch(ParticipantKey key, Consumer<Cause> listener) {
    }

    /** The predicate must reflect a record by the time that it is passed to {@link #onRecord}. */
    public KeyWatch(final Predicate<ParticipantKey> isInForce) {
        this.isInForce = isInForce;
    }

    /** Watches a key that is in force, in place of the holder's previous one, until the holder is removed. */
    public void put(final Object holder, final ParticipantKey key, final Consumer<Cause> listener) {
        remove(holder);
        watches.put(holder, new Watch(key, listener));
        holders.computeIfAbsent(key.participant(), id -> new LinkedHashSet<>(2)).add(holder);
        if (key.expireTimeNs() != 0) {
            expiries.set(holder, key.expireTimeNs());
        }
    }

    /** Ends a holder's watch, if it has one. */
    public void remove(final Object holder) {
        final Watch watch = watches.remove(holder);
        if (watch != null) {
            holders.compute(watch.key().participant(), (id, all) -> all.remove(holder) && all.isEmpty() ? null : all);
            expiries.remove(holder);
        }
    }

    /** Notifies the holders of the keys that have expired by a time, in milliseconds since the epoch. */
    public void expire(final long nowMs) {
        notify(expiries.takeDue(TimeUnit.MILLISECONDS.toNanos(nowMs)), key -> true, Cause.KEY_ENDED);
    }

    @Override
    public void onRecord(final JournalRecord record) {
        final int length = record.commandLength() - BODY;
        if (watches.isEmpty() || length < 0) {
            return;
        }
        final int template = header.wrap(record.buffer(), record.commandOffset()).templateId();
        final int body = record.commandOffset() + BODY;
        if (template == DefineKeyDecoder.TEMPLATE_ID && length >= DefineKeyDecoder.BLOCK_LENGTH) {
            check(of(new DefineKeyDecoder().wrap(record.buffer(), body, length, header.version()).participant()));
        } else if (template == RevokeKeyDecoder.TEMPLATE_ID && length >= RevokeKeyDecoder.BLOCK_LENGTH) {
            check(of(new RevokeKeyDecoder().wrap(record.buffer(), body, length, header.version()).participant()));
        } else if (template == RecoverKeyDecoder.TEMPLATE_ID) {
            check(of(OPERATOR));
        }
    }

    @Override
    public void onLoggedOut(final int participant) {
        notify(of(participant), key -> true, Cause.LOGGED_OUT);
    }

    private List<Object> of(final int participant) {
        return List.copyOf(holders.getOrDefault(participant, Set.of()));
    }

    private void check(final List<Object> candidates) {
        notify(candidates, isInForce.negate(), Cause.KEY_ENDED);
    }

    /** A listener may remove any holder. */
    private void notify(final List<Object> candidates, final Predicate<ParticipantKey> isAffected, final Cause cause) {
        for (final Object holder : candidates) {
            final Watch watch = watches.get(holder);
            if (watch != null && isAffected.test(watch.key())) {
                watch.listener().accept(cause);
            }
        }
    }
}
