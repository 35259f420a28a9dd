package io.everbook.engine.reference;

import io.everbook.protocol.Reason;
import io.everbook.protocol.WithdrawalState;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * The safe mark, and the withdrawals and sessions that wait for it (SAF-1, SAF-2, SAF-6, WDR-4).
 */
final class ReferenceSafety {
    private static final int PER_MARK = 1_000;
    private static final int DISK = 1;
    private static final int STANDBY = 2;

    private final ReferenceParts parts;
    private final ReferenceState state;
    /** The sender of each AwaitSafe that is still to be notified, by sequence. */
    private final TreeMap<Long, ReferenceSession> waiting = new TreeMap<>();
    private int level = STANDBY;

    ReferenceSafety(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    Outcome configure(final CommandBytes c) {
        final boolean isValid =
            (c.u8(56) == DISK || c.u8(56) == STANDBY) && (c.i64(48) == 0 || c.i64(48) >= 100_000_000);
        return state.carryOut(c, when(!isValid, Reason.INVALID_FIELD), () -> level = c.u8(56));
    }

    Outcome await(final CommandBytes c) {
        return state.carryOut(c, Reason.NONE, () -> {
            waiting.keySet().stream().filter(sequence -> waiting.get(sequence) == state.deciding).skip(1).toList()
                .forEach(waiting::remove);
            waiting.put(state.sequence, state.deciding);
        });
    }

    /** Returns the lowest sequence that a session or a withdrawal waits for, or 0. */
    long awaitedSequence() {
        return Stream.concat(waiting.keySet().stream(), committed().map(w -> w.commitSequence))
            .min(Long::compare).orElse(0L);
    }

    private Stream<ReferenceWithdrawal> committed() {
        return state.withdrawals.stream().filter(w -> w.state == WithdrawalState.COMMITTED);
    }

    void mark(final CommandBytes c) {
        if (state.meets("SAF-2 generation", c.i32(56) != state.generation())
            || state.meets("SAF-2 sequence", c.i64(48) >= state.sequence)
            || state.meets("SAF-2 standby", level == STANDBY && c.i32(60) != state.standby)) {
            return;
        }
        if (c.i64(48) > state.safeSequence) {
            state.safeSequence = c.i64(48);
            report(state.operator());
        }
        for (final ReferenceWithdrawal w : committed().filter(each -> each.commitSequence <= state.safeSequence)
            .sorted(Comparator.comparing(each -> each.commitSequence)).limit(PER_MARK).toList()) {
            w.state = WithdrawalState.RELEASED;
            parts.channels.announce(w, null);
        }
        final Map<Long, ReferenceSession> safe = waiting.headMap(state.safeSequence, true);
        final List<ReferenceSession> notified = safe.values().stream().distinct().limit(PER_MARK).toList();
        safe.values().removeAll(notified);
        notified.stream().filter(session -> state.meets("SAF-6", session != state.operator())).forEach(this::report);
    }

    private void report(final ReferenceSession session) {
        state.event("SafeReached", session).with("safeSequence", state.safeSequence);
    }
}
