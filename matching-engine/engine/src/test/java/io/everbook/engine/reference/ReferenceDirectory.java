package io.everbook.engine.reference;

import io.everbook.api.Xxh64;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import static io.everbook.protocol.InstrumentState.CANCEL_ONLY;
import static io.everbook.protocol.InstrumentState.CLOSED;
import static io.everbook.protocol.InstrumentState.CLOSING_AUCTION;
import static io.everbook.protocol.InstrumentState.CONTINUOUS;
import static io.everbook.protocol.InstrumentState.HALTED;
import static io.everbook.protocol.InstrumentState.OPENING_AUCTION;

/** Names (NAM-1 to NAM-3), and how instruments follow their calendars (CAL-3, CAL-4) apart from outages. */
final class ReferenceDirectory {
    private final ReferenceParts parts;
    private final Map<NameKind, Map<Integer, String>> names = new TreeMap<>();
    private final Map<Integer, Follower> followers = new TreeMap<>();

    ReferenceDirectory(final ReferenceParts parts) {
        this.parts = parts;
        Stream.of(NameKind.values()).forEach(kind -> names.put(kind, new TreeMap<>()));
    }

    Outcome setName(final CommandBytes c) {
        final NameKind kind = NameKind.get((short) c.u8(52));
        final int id = c.i32(48);
        final String name =
            new String(c.text(56, 40).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        final Outcome outcome = parts.state.carryOut(c, nameReason(kind, id, name),
            () -> names.get(kind).compute(id, (key, old) -> name.isEmpty() ? null : bare(kind, name)));
        if (outcome.isAccepted()) {
            tell(kind, id, name);
        }
        return outcome;
    }

    private Reason nameReason(final NameKind kind, final int id, final String name) {
        final ReferenceState state = parts.state;
        if (id < 1 || !name.isEmpty() && !(state.logicVersion >= 8 ? isFreeName(kind, name) : isName(kind, name))) {
            return Reason.INVALID_FIELD;
        }
        final Set<Integer> existing = switch (kind) {
            case INSTRUMENT -> state.instruments.keySet();
            case PARTICIPANT -> state.participants;
            case ACCOUNT -> state.accounts.keySet();
            case CALENDAR -> state.calendars.keySet();
            default -> Set.of(id);
        };
        if (!existing.contains(id)) {
            return Reason.valueOf("UNKNOWN_" + kind);
        }
        return names.get(kind).entrySet().stream()
            .anyMatch(other -> other.getKey() != id && other.getValue().equalsIgnoreCase(bare(kind, name)))
            ? Reason.NAME_TAKEN : Reason.NONE;
    }

    private static String bare(final NameKind kind, final String name) {
        return kind == NameKind.INSTRUMENT ? name.replace("/", "") : name;
    }

    private static boolean isFreeName(final NameKind kind, final String name) {
        if (kind == NameKind.ASSET || kind == NameKind.INSTRUMENT) {
            return isName(kind, name.replaceAll("[a-z0-9]", "A"));
        }
        return !name.matches("\\d*") && name.equals(name.strip()) && name.matches("(?s)[(\\p{Alnum}\\P{ASCII}].*")
            && !name.matches("(?s).*[\\p{Cc}\\p{Co}\\xA0\\xAD\\x{61C}\\x{FEFF}\\x{FFFD}].*");
    }

    private static boolean isName(final NameKind kind, final String name) {
        final String[] words = kind == NameKind.INSTRUMENT ? name.split("/", 2) : new String[] {name};
        final boolean isCode = kind == NameKind.ASSET || kind == NameKind.INSTRUMENT;
        return !bare(kind, name).matches("\\d*") && !name.endsWith(" ") && Stream.of(words).allMatch(word ->
            word.matches("\\p{Alnum}.*") && word.matches(isCode ? "[-._A-Z\\d]*" : "[-./:@ \\w]*")
            && (word.length() <= 16 || kind != NameKind.ASSET && words.length == 1));
    }

    void freeName(final NameKind kind, final int id) {
        if (names.get(kind).remove(id) != null) {
            tell(kind, id, "");
        }
    }

    private void tell(final NameKind kind, final int id, final String name) {
        final byte[] field = Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), 40);
        parts.state.event("NameChanged", parts.state.deciding).with("id", id).with("kind", kind.value())
            .with("name", Xxh64.hash(new UnsafeBuffer(field), 0, field.length, 0));
    }

    Outcome defineCalendar(final CommandBytes c) {
        final ReferenceCalendar old = parts.state.calendars.get(c.i32(48));
        return replace(c, new ReferenceCalendar(c, old == null ? List.of() : old.holidays()));
    }

    Outcome setHolidays(final CommandBytes c) {
        final ReferenceCalendar old = parts.state.calendars.get(c.i32(48));
        return old == null ? Outcome.rejected(Reason.UNKNOWN_CALENDAR)
            : replace(c, new ReferenceCalendar(old.c(), ReferenceCalendar.list(c, 56, 112)));
    }

    private Outcome replace(final CommandBytes c, final ReferenceCalendar calendar) {
        final long now = parts.state.timeNs;
        return parts.state.carryOut(c, calendar.isValid() ? Reason.NONE : Reason.INVALID_FIELD, () -> {
            final ReferenceCalendar old = parts.state.calendars.put(c.i32(48), calendar);
            followers.values().stream().filter(follower -> follower.calendar == old)
                .forEach(follower -> follower.follow(calendar, now, old.stateAt(now) != calendar.stateAt(now)));
        });
    }

    Outcome assignCalendar(final CommandBytes c) {
        final ReferenceCalendar calendar = parts.state.calendars.get(c.i32(48));
        if (parts.state.instrumentReason(c) != Reason.NONE || c.i32(48) == 0) {
            return parts.state.carryOut(c, parts.state.instrumentReason(c), () -> followers.remove(c.instrument()));
        }
        return parts.state.carryOut(c, calendar == null ? Reason.UNKNOWN_CALENDAR : Reason.NONE, () ->
            followers.computeIfAbsent(c.instrument(), id -> new Follower()).follow(calendar, parts.state.timeNs, true));
    }

    boolean hasCalendar(final ReferenceInstrument instrument) {
        return followers.containsKey(instrument.id);
    }

    boolean hasSetState(final ReferenceInstrument instrument) {
        return hasCalendar(instrument) && followers.get(instrument.id).asked != null;
    }

    long dueNs(final ReferenceInstrument instrument) {
        final Follower follower = followers.get(instrument.id);
        return follower == null ? ReferenceInstrument.NEVER : Math.min(follower.stepNs, follower.wakeNs);
    }

    void entered(final ReferenceInstrument instrument) {
        final Follower follower = followers.get(instrument.id);
        if (follower == null) {
            return;
        }
        if (instrument.state != follower.asked) {
            follower.asked = null;
            if (instrument.state == HALTED) {
                follower.goal = follower.calendar.stateAt(parts.state.timeNs);
            } else if (instrument.state == CLOSED && !follower.endsDay) {
                follower.goal = null;
            }
        }
        if (follower.endsDay || follower.goal != null && instrument.state != HALTED) {
            follower.wakeNs = Math.min(follower.wakeNs, parts.state.timeNs);
        }
    }

    void step(final ReferenceInstrument instrument) {
        final Follower follower = followers.get(instrument.id);
        final long now = parts.state.timeNs;
        if (follower.stepNs <= now) {
            follower.endsDay |= follower.calendar.closesIn(follower.stepNs, now);
            follower.follow(follower.calendar, now, true);
        }
        follower.wakeNs = Long.MAX_VALUE;
        if (parts.state.meets("CAL-4 halted at the close", instrument.state == HALTED && follower.endsDay)) {
            parts.endings.expireAll(instrument.orders().stream()
                .filter(order -> order.timeInForce == TimeInForce.DAY).toList(), EndReason.DAY_END);
            parts.endings.tell();
        }
        follower.endsDay &= instrument.state != HALTED && instrument.state != CLOSED;
        if (instrument.state != HALTED && follower.goal != null) {
            parts.state.meets("CAL-3 missed close", follower.endsDay && follower.goal != CLOSED);
            move(instrument, follower, follower.endsDay ? CLOSED : follower.goal);
        }
    }

    private void move(final ReferenceInstrument instrument, final Follower follower, final InstrumentState goal) {
        final InstrumentState from = instrument.state;
        final boolean inAuction = from == OPENING_AUCTION || from == CLOSING_AUCTION;
        final boolean needsUncrossedBook = Kinds.MATCHING.contains(goal) || goal == CANCEL_ONLY;
        if (parts.state.meets("CAL-4 auction continues", needsUncrossedBook && inAuction && follower.asked == null)) {
            follower.goal = goal == CONTINUOUS ? null : goal;
        } else if (from == goal || from == CLOSED && goal == CLOSING_AUCTION) {
            follower.goal = null;
            follower.asked = from;
            if (inAuction) {
                parts.phases.enter(instrument, from);
            }
        } else {
            follower.asked = switch (from) {
                case CLOSING_AUCTION -> CLOSED;
                case CLOSED -> needsUncrossedBook ? OPENING_AUCTION : goal;
                case PRE_OPEN, OPENING_AUCTION -> goal == CANCEL_ONLY ? CONTINUOUS : goal;
                default -> goal;
            };
            parts.phases.moveByTimer(instrument, follower.asked);
        }
    }

    private static final class Follower {
        private ReferenceCalendar calendar;
        private InstrumentState goal;
        private InstrumentState asked;
        private boolean endsDay;
        private long stepNs;
        private long wakeNs;

        void follow(final ReferenceCalendar next, final long now, final boolean moves) {
            calendar = next;
            stepNs = next.nextNs(now);
            if (moves) {
                goal = next.stateAt(now);
                wakeNs = now;
            }
        }
    }
}
