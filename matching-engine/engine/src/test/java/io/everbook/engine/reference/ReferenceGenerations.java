package io.everbook.engine.reference;

import io.everbook.protocol.DecreeKind;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Terms, generations and the promotion right, without the outage that can follow a promotion.
 */
final class ReferenceGenerations {
    private static final int SITES = 32;
    private static final int ENDS_KEPT = 8;

    private final ReferenceParts parts;
    private final ReferenceState state;
    private final TreeMap<Integer, End> ends = new TreeMap<>();

    ReferenceGenerations(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    void startTerm(final long epoch) {
        if (epoch > state.epoch) {
            state.epoch = epoch;
            state.sessions.values().forEach(session -> session.heardInTerm = false);
        }
    }

    void start(final CommandBytes c) {
        if (c.i32(48) <= state.generation() || c.i32(48) > Short.MAX_VALUE) {
            return;
        }
        final End end = new End(state.sequence - 1, new HashMap<>(), new HashMap<>());
        state.sessions.forEach((id, session) -> {
            end.commands.put(id, session.lastCommandNumber);
            end.events.put(id, session.lastEventNumber
                - state.events.stream().filter(event -> event.integer("session") == id).count());
        });
        ends.put(state.generation(), end);
        if (ends.size() > ENDS_KEPT) {
            ends.pollFirstEntry();
        }
        startTerm((long) c.i32(48) << 48);
        state.siteVersions.clear();
        state.shortOfSpace.clear();
        state.refusesOrders = false;
        // From logic version 7, the promotion right survives a planned migration (SAF-4).
        if (c.i32(56) != 1 || !state.isBounded()) {
            name(-1, 0);
        }
        if (!state.meets("RES-1 planned", c.i32(56) == 1)) {
            parts.channels.closeAll();
        }
    }

    void reportDisk(final CommandBytes c) {
        state.shortOfSpace.remove(c.i32(56));
        if (c.i64(48) > 0 && state.shortOfSpace.size() < 64) {
            state.shortOfSpace.add(c.i32(56));
        }
        final long withSpace = (long) c.i32(60) - state.shortOfSpace.size();
        state.refusesOrders = !state.shortOfSpace.isEmpty() && withSpace <= c.i32(60) / 2;
    }

    void decree(final CommandBytes c) {
        final int target = c.i32(64);
        final DecreeKind kind = DecreeKind.get((short) c.u8(72));
        if (c.i32(56) != state.generation() || target < 0 || target >= SITES) {
            return;
        }
        final boolean mayName = kind == DecreeKind.FORCE_HEIR
            || kind == DecreeKind.NAME_HEIR && (state.standby == -1 || state.standby == c.i32(60));
        if (mayName && c.i64(48) == state.standbyNamedAt) {
            name(target, state.sequence);
        } else if (kind == DecreeKind.HAND_OVER && !state.isBounded() && (c.i32(68) & 1 << target) != 0
            && state.generation() + SITES <= Short.MAX_VALUE) {
            name(-1, 0);
        }
    }

    private void name(final int standby, final long sequence) {
        state.standby = standby;
        state.standbyNamedAt = sequence;
    }

    /** Tells a session that logs on how much was kept of the generation that it knows. */
    void restate(final ReferenceSession session, final int known) {
        if (!ends.isEmpty() && known < state.generation()) {
            final End end = ends.getOrDefault(known, new End(-1, Map.of(), Map.of()));
            state.signal("SessionRestated", session.id).with("generation", known).with("lastSequence", end.sequence)
                .with("lastCommandNumber", end.commands.getOrDefault(session.id, 0L))
                .with("lastEventNumber", end.events.getOrDefault(session.id, 0L));
        }
    }

    private record End(long sequence, Map<Integer, Long> commands, Map<Integer, Long> events) {
    }
}
