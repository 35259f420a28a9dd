package io.everbook.engine.reference;

import io.everbook.protocol.InstrumentState;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** Makes random names, and calendars whose clocks change within the next days. Some of each are invalid. */
final class DirectoryGenerator {
    private static final int HOUR = 3_600;
    private static final List<String> NAMES = List.of("", "AB", "AB", "AB", "A/B", "ab", "A B", "A ", "7", "7/8",
        "A/B/C", "-A", "A/", "X".repeat(17), "X".repeat(40), "\u00c4", "A, B", "\u00c3\u00a4", "\u00c3\u0084");

    private final Chance chance;
    private final ReferenceState state;
    private final Queue<CommandBytes> planned = new ArrayDeque<>();

    DirectoryGenerator(final Chance chance, final ReferenceState state) {
        this.chance = chance;
        this.state = state;
    }

    boolean hasPlan() {
        return !planned.isEmpty();
    }

    CommandBytes command() {
        if (!hasPlan() && !state.instruments.isEmpty() && chance.percent(3)) {
            planHaltBeforeClose(chance.oneOf(state.instruments.keySet()));
        }
        return hasPlan() ? planned.remove() : random();
    }

    /** Halts an instrument whose calendar closes within the hour, so that the next jump in time passes the close. */
    private void planHaltBeforeClose(final int instrument) {
        final int calendar = chance.between(1, 2);
        final int hour = (int) (TimeUnit.NANOSECONDS.toHours(state.timeNs) % 24);
        planned.add(of(CommandBytes.DEFINE_CALENDAR, 0).putI32(48, calendar).putI32(52, 127)
            .putI32(96, hour * HOUR).putI32(144, InstrumentState.CONTINUOUS.value())
            .putI32(100, (hour + 1) % 24 * HOUR).putI32(148, InstrumentState.CLOSED.value()));
        planned.add(of(CommandBytes.ASSIGN_CALENDAR, instrument).putI32(48, calendar));
        planned.add(of(CommandBytes.CHANGE_INSTRUMENT_STATE, instrument).putU8(48, InstrumentState.HALTED.value()));
    }

    private CommandBytes random() {
        final CommandBytes c = switch (chance.below(10)) {
            case 0, 1 -> calendar();
            case 2 -> holidays();
            case 3, 4 -> of(CommandBytes.ASSIGN_CALENDAR, chance.between(1, 4)).putI32(48, chance.below(4));
            case 5 -> of(CommandBytes.CHANGE_INSTRUMENT_STATE, chance.between(1, 3)).putU8(48, chance.oneOf(2, 2, 4));
            default -> name();
        };
        return chance.percent(15) ? c.putI32(48 + 4 * chance.below((c.length() - 48) / 4), (int) chance.extreme()) : c;
    }

    private CommandBytes of(final int template, final int instrument) {
        final int session = chance.percent(5) ? chance.oneOf(state.sessions.values()).id : 1;
        return CommandBytes.of(template, session, instrument, 0);
    }

    private CommandBytes name() {
        final int kind = chance.between(1, 5);
        final CommandBytes c = of(CommandBytes.SET_NAME, 0).putU8(52, kind).putI32(48,
            kind == 4 && !state.accounts.isEmpty() ? chance.oneOf(state.accounts.keySet()) : chance.between(1, 4));
        final byte[] name = chance.oneOf(NAMES).getBytes(StandardCharsets.ISO_8859_1);
        System.arraycopy(name, 0, c.array(), 56, name.length);
        return c;
    }

    private CommandBytes calendar() {
        final CommandBytes c = of(CommandBytes.DEFINE_CALENDAR, 0).putI32(48, chance.between(1, 2))
            .putI32(52, chance.oneOf(127, 127, 31, chance.below(129))).putI32(192, offset());
        int hour = chance.below(24);
        for (int i = 0, steps = chance.between(1, 8); i < steps; i++, hour += chance.between(1, 5)) {
            c.putI32(96 + 4 * i, hour % 24 * HOUR).putI32(144 + 4 * i, chance.oneOf(3, 3, 9, chance.between(1, 9)));
        }
        for (int i = chance.below(3) - 1; i >= 0; i--) {
            c.putI32(200 + 4 * i, (today() + i) * 1_440 + chance.below(1_500)).putI32(328 + 4 * i, offset());
        }
        for (int at = chance.oneOf(456, c.length()); at < c.length(); at += 20) {
            final LocalDate date = LocalDate.ofEpochDay(today() + chance.between(-7, 2));
            c.putI32(at, date.getMonthValue()).putI32(at + 4, date.getDayOfMonth()).putI32(at + 8, chance.between(1, 7))
                .putI32(at + 12, offset()).putI32(at + 16, offset());
        }
        return c;
    }

    private CommandBytes holidays() {
        final CommandBytes c = of(CommandBytes.SET_HOLIDAYS, 0).putI32(48, chance.between(1, 3));
        for (int i = chance.below(4) - 1; i >= 0; i--) {
            c.putI32(56 + 4 * i, today() + 2 * i + chance.between(-1, 1));
        }
        return c;
    }

    private int offset() {
        return HOUR * chance.between(-18, 18);
    }

    private int today() {
        return (int) TimeUnit.NANOSECONDS.toDays(state.timeNs);
    }
}
