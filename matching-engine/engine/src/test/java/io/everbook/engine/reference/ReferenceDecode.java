package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

import java.util.Set;

import static io.everbook.engine.reference.CommandBytes.NULL_ENUM;

/**
 * Whether a command's bytes are of its template: lengths, and values of enums and sets.
 */
final class ReferenceDecode {
    private static final int MAX_LENGTH = 1024;
    private static final int FIRST_ROLES = 15;
    private static final int ALL_ROLES = 255;
    private static final int SPECIAL_FLAGS = 7;
    private static final int VENUE_FLAGS = ReferenceOrder.REDUCE_ONLY | ReferenceOrder.FOLLOWS;
    private static final int MID = 2;
    private static final Set<Integer> SIDES = Set.of(1, 2);
    private static final Set<Integer> TYPES = Set.of(1, 2, 3, 4, 10, 11, 12, 13, 14);
    private static final Set<Integer> TIMES = Set.of(0, 1, 2, 3, 4, 6, 7);
    private static final Set<Integer> PLAIN_TIMES = Set.of(0, 1, 2, 3, 4, 7);
    private static final Set<Integer> PEGS = Set.of(4, 5);
    private static final int OTOCO = 3;
    private static final int BRACKET = 4;
    private static final int MOST_MODE = 4;
    private static final int MOST_STATE = 9;

    private final ReferenceState state;

    ReferenceDecode(final ReferenceState state) {
        this.state = state;
    }

    Reason headerReason(final CommandBytes c) {
        if (c.length() < CommandBytes.HEADER_END) {
            return Reason.MESSAGE_TOO_SHORT;
        }
        if (c.schema() != CommandBytes.SCHEMA) {
            return Reason.UNKNOWN_SCHEMA;
        }
        if (c.version() < 1 || c.version() > CommandBytes.VERSION) {
            return Reason.UNSUPPORTED_VERSION;
        }
        return c.partition() == state.limits.partition() ? Reason.NONE : Reason.WRONG_PARTITION;
    }

    /** Returns null if the template is unknown at the current logic version. */
    CommandTable rowOf(final CommandBytes c) {
        return c.template() >= CommandBytes.CANCEL_REPLACE && !state.hasVenueRules()
            || c.template() >= CommandBytes.PROTECT_MARKET_MAKER && state.logicVersion < 8
            || c.template() == CommandBytes.CHANGE_SETTING && state.logicVersion < 9
            || c.template() == CommandBytes.RAISE_LIMITS && !state.canRaiseLimits()
            || c.template() > CommandBytes.RAISE_LIMITS && !state.isBounded() ? null : CommandTable.of(c.template());
    }

    Reason reason(final CommandBytes c, final long connection) {
        if (c.length() > MAX_LENGTH) {
            return Reason.MESSAGE_TOO_LONG;
        }
        final CommandTable row = connection == 0 && c.template() == CommandBytes.GENERATION_STARTED
            ? CommandTable.GENERATION_STARTED : rowOf(c);
        if (row == null) {
            return Reason.UNKNOWN_TEMPLATE;
        }
        final int expected = row.lengthIn(c.version());
        if (c.length() < expected || c.blockLength() + 8 < expected) {
            return Reason.MESSAGE_TOO_SHORT;
        }
        if (c.length() > expected || c.blockLength() + 8 > expected) {
            return Reason.MESSAGE_TOO_LONG;
        }
        return areValuesKnown(row, c) ? Reason.NONE : Reason.INVALID_FIELD;
    }

    private boolean areValuesKnown(final CommandTable row, final CommandBytes c) {
        return switch (row) {
            case NEW_ORDER -> SIDES.contains(c.u8(80)) && Set.of(1, 2).contains(c.u8(81))
                && PLAIN_TIMES.contains(c.u8(82)) && c.u8(83) <= 1;
            case NEW_SPECIAL_ORDER -> isOrder(c, 144, ReferenceTies.tieOf(state, c) == 0 ? 0 : ReferenceOrder.SPECIAL)
                && ReferenceTies.tieOf(state, c) <= ReferenceOrder.WHOLE
                && (c.u8(148) <= MOST_MODE || c.u8(148) == NULL_ENUM)
                && (isOptional(PEGS, c.u8(149)) || c.u8(149) == MID && state.hasVenueRules());
            case CANCEL_REPLACE -> areValuesKnown(CommandTable.NEW_SPECIAL_ORDER, c) && isWithin(c.u8(176), 1, 2);
            case CHANGE_INSTRUMENT_TERMS -> c.u8(402) <= 1 && c.u8(403) <= 1;
            case NEW_ORDER_LIST -> isWithin(c.u8(48), 1, state.logicVersion >= 8 ? BRACKET : OTOCO)
                && isOrder(c, 96) && isOrder(c, 144) && (legsOf(c) == 2 || isOrder(c, 192));
            case AMEND_SPECIAL_ORDER -> isOptional(TYPES, c.u8(128)) && isOptional(TIMES, c.u8(129));
            case MASS_CANCEL -> isOptional(SIDES, c.u8(52));
            case DEFINE_SESSION -> c.u8(60) <= (state.isBounded() ? ALL_ROLES : FIRST_ROLES);
            case DEFINE_INSTRUMENT -> isState(c.u8(96));
            case CHANGE_INSTRUMENT_STATE -> isState(c.u8(48));
            case SCHEDULE_INSTRUMENT_STATE -> isState(c.u8(56));
            case CHANGE_INSTRUMENT_RULES -> isWithin(c.u8(128), 1, 3);
            case CHANGE_SESSION -> c.u8(76) <= MOST_MODE && c.u8(77) <= 2;
            case CONNECTION_CLOSED -> c.u8(56) <= 3;
            case SET_NAME -> isWithin(c.u8(52), 1, 5);
            case SITE_DECREE -> isWithin(c.u8(72), 1, 5);
            default -> true;
        };
    }

    static int legsOf(final CommandBytes list) {
        return list.u8(48) == OTOCO || list.u8(48) == BRACKET && list.u8(192) != 0 ? 3 : 2;
    }

    private boolean isOrder(final CommandBytes c, final int at) {
        return isOrder(c, at, 0);
    }

    private boolean isOrder(final CommandBytes c, final int at, final int otherFlags) {
        return SIDES.contains(c.u8(at)) && TYPES.contains(c.u8(at + 1)) && TIMES.contains(c.u8(at + 2))
            && (c.u8(at + 3) & ~otherFlags & ~(state.hasVenueRules() ? VENUE_FLAGS : 0)
                & ~(state.isBounded() ? ReferenceOrder.ON_MARK_OR_INDEX : 0)) <= SPECIAL_FLAGS;
    }

    private static boolean isState(final int value) {
        return isWithin(value, 1, MOST_STATE);
    }

    private static boolean isOptional(final Set<Integer> values, final int value) {
        return value == NULL_ENUM || values.contains(value);
    }

    private static boolean isWithin(final int value, final int least, final int most) {
        return value >= least && value <= most;
    }
}
