package io.everbook.engine.reference;

import io.everbook.protocol.InstrumentState;

import java.util.List;
import java.util.Set;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * Random moves between states, schedules, rules and filters, each instrument going its own way: mostly back to where
 * orders trade.
 */
final class InstrumentGenerator {
    private static final int NARROW_BAND = 50;
    private static final int STATES = 9;
    private static final int LASTING = 3;
    private static final Set<InstrumentState> LONG_CALLS = Set.of(
        InstrumentState.PRE_OPEN, InstrumentState.CLOSING_AUCTION);

    private final Chance chance;
    private final ReferenceState state;

    InstrumentGenerator(final Chance chance, final ReferenceState state) {
        this.chance = chance;
        this.state = state;
    }

    CommandBytes command(final ReferenceSession sender, final long until) {
        final int dice = chance.below(100);
        final int instrument = instrument();
        if (dice >= 97) {
            return DefinitionGenerator.instrument(
                sender.id, chance.percent(92) ? chance.between(1, 7) : (int) chance.extreme(), limits(), state(),
                until);
        }
        final boolean changes = state.limits.has(Family.INSTRUMENTS);
        if (changes && state.logicVersion >= 8 && dice < 60 && lacksNarrowBand(state.instruments.get(instrument))) {
            return rules(sender, instrument, until).putI32(96, NARROW_BAND);
        }
        if (changes && dice < 22) {
            return rules(sender, instrument, until);
        }
        if (changes && dice < 26) {
            return filters(sender, instrument, until);
        }
        if (changes && dice < 29) {
            return CommandBytes.of(CommandBytes.REMOVE_INSTRUMENT, sender.id,
                instrument <= LASTING ? chance.between(LASTING + 1, 7) : instrument, until);
        }
        if (state.limits.has(Family.PHASES) && dice < 40) {
            return CommandBytes.of(CommandBytes.SCHEDULE_INSTRUMENT_STATE, sender.id, instrument, until)
                .putI64(48, chance.percent(90) ? state.timeNs + chance.between(-500, 20_000) : chance.extreme())
                .putU8(56, target(instrument));
        }
        return CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT_STATE, sender.id, instrument, until)
            .putU8(48, target(instrument));
    }

    /** Returns an operator's reaction to an auction that the engine has started, or mostly null. */
    CommandBytes afterOwnAuction(final long until) {
        final CommandBytes close = closeAfterAuction(until);
        return close != null ? close : narrowBreaker(until);
    }

    private CommandBytes closeAfterAuction(final long until) {
        return state.instruments.values().stream().filter(i -> i.isInOwnAuction && i.afterAuction == null).findFirst()
            .filter(i -> chance.percent(15))
            .map(i -> CommandBytes.of(CommandBytes.SCHEDULE_INSTRUMENT_STATE, state.operator().id, i.id, until)
                .putI64(48, state.timeNs + chance.between(1, chance.oneOf(20_000, 2_000_000, 2_000_000)))
                .putU8(56, chance.oneOf(8, 9)))
            .orElse(null);
    }

    /** A narrow circuit breaker soon adds to a row of the engine's auctions. */
    private CommandBytes narrowBreaker(final long until) {
        return state.instruments.values().stream()
            .filter(i -> i.auctionsInARow > 0 && i.auctionsInARow < 3 && state.timeNs < i.rowLastsUntil && i.matches()
                && i.rules.breakerBand() != NARROW_BAND)
            .findFirst().filter(i -> chance.percent(10))
            .map(i -> rules(state.operator(), i.id, until).putI64(64, 1_000_000).putI32(104, NARROW_BAND))
            .orElse(null);
    }

    /** Orders enter within the band, so only a new one puts the price of a crossed call outside it. */
    private static boolean lacksNarrowBand(final ReferenceInstrument i) {
        return i != null && i.collects() && i.rules.entryBand() != NARROW_BAND && !i.bids.isEmpty()
            && !i.asks.isEmpty() && i.bids.get(0).price >= i.asks.get(0).price;
    }

    /** Rather one that takes no orders, or is in a call of the day's middle, so that it soon trades again. */
    private int instrument() {
        final List<Integer> quiet = state.instruments.values().stream()
            .filter(i -> !i.matches() && !LONG_CALLS.contains(i.state)).map(i -> i.id).toList();
        if (state.instruments.isEmpty() || chance.percent(2)) {
            return chance.between(-1, 9);
        }
        return quiet.isEmpty() || chance.percent(40) ? chance.oneOf(state.instruments.keySet()) : chance.oneOf(quiet);
    }

    private int state() {
        return chance.percent(80) ? InstrumentState.CONTINUOUS.value() : chance.percent(90)
            ? chance.oneOf(4, 5) : chance.below(256);
    }

    private long[] limits() {
        final long[] limits = {chance.oneOf(1, 2, 25), chance.oneOf(1, 3), chance.between(-500, 60), 5_000,
            chance.between(1, 5), 10_000, };
        if (chance.percent(25)) {
            limits[chance.below(limits.length)] = chance.extreme();
        }
        return limits;
    }

    private int target(final int instrument) {
        final ReferenceInstrument known = state.instruments.get(instrument);
        if (chance.percent(3)) {
            return chance.below(256);
        }
        if (!state.limits.has(Family.PHASES)) {
            final boolean trades = known == null || known.state == InstrumentState.CONTINUOUS;
            return trades && chance.percent(40) ? chance.oneOf(4, 5) : InstrumentState.CONTINUOUS.value();
        }
        if (known == null || chance.percent(15)) {
            return chance.between(1, STATES);
        }
        return switch (known.state) {
            case PRE_OPEN -> chance.oneOf(2, 2, 3, 3, 6, 7, 4, 9);
            case OPENING_AUCTION -> chance.oneOf(3, 3, 3, 3, 6, 7, 4, 9);
            case CLOSING_AUCTION -> chance.oneOf(9, 9, 9, 4);
            case HALTED -> chance.oneOf(2, 2, 8);
            case CLOSED -> chance.oneOf(1, 1, 1, 2);
            default -> chance.oneOf(3, 3, 2, 4, 5, 6, 6, 7, 7, 8, 8, 8, 9, 9);
        };
    }

    private CommandBytes rules(final ReferenceSession sender, final int instrument, final long until) {
        final ReferenceInstrument known = state.instruments.get(instrument);
        final long tick = known == null ? 1 : known.tickSize;
        final CommandBytes c = CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT_RULES, sender.id, instrument, until)
            .putI64(48, chance.percent(30) ? NULL : chance.between(96, 104) * tick + chance.oneOf(0, 0, 0, 1))
            .putI64(56, chance.oneOf(0, 0, 0, 0, 0, 100, 1_000))
            .putI64(64, chance.between(500, 30_000)).putI64(72, chance.oneOf(0, 3_000, 8_000))
            .putI64(80, chance.oneOf(0, 2_000, 5_000)).putI64(88, chance.oneOf(0, 0, 2, 20))
            .putI32(96, chance.oneOf(0, 0, 300, 500, 2_000)).putI32(100, chance.oneOf(0, 0, 100, 200, 1_000))
            .putI32(104, chance.oneOf(0, 0, 200, 400, 1_000)).putI32(108, chance.oneOf(1, 4, 16))
            .putI32(112, chance.oneOf(0, 0, 0, 4, 12)).putI32(116, chance.oneOf(0, 0, 1, 2, 4))
            .putI32(120, asset(1, known == null ? 0 : known.rules.baseAsset()))
            .putI32(124, asset(2, known == null ? 0 : known.rules.quoteAsset())).putU8(128, chance.between(1, 3));
        if (chance.percent(6)) {
            c.putI64(chance.oneOf(48, 56, 64, 72, 80, 88), chance.extreme());
        } else if (chance.percent(6)) {
            c.putI32(chance.oneOf(96, 100, 104, 108, 112, 116, 120, 124), chance.oneOf(-1, 0, 17, 10_000, 10_001));
        }
        return chance.percent(1) ? c.putU8(128, chance.oneOf(0, 4, 255)) : c;
    }

    private int asset(final int usual, final int known) {
        return chance.percent(97) ? known == 0 && chance.percent(70) ? usual : known : chance.below(3);
    }

    /** One filter changed, so that some of the orders must go. */
    private CommandBytes filters(final ReferenceSession sender, final int instrument, final long until) {
        final ReferenceInstrument i = state.instruments.get(instrument);
        final CommandBytes c = CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT, sender.id, instrument, until);
        if (i == null) {
            return c;
        }
        final List<Long> filters = List.of(
            i.tickSize, i.lotSize, i.minPrice, i.maxPrice, i.minQuantity, i.maxQuantity);
        for (int field = 0; field < filters.size(); field++) {
            c.putI64(48 + 8 * field, filters.get(field));
        }
        return switch (chance.below(5)) {
            case 0 -> c.putI64(48, chance.oneOf(1, 2, 5));
            case 1 -> c.putI64(56, chance.oneOf(1, 2, 10));
            case 2 -> c.putI64(64, chance.between(1, 98) * i.tickSize);
            case 3 -> c.putI64(72, chance.between(102, 2_000) * i.tickSize);
            default -> c.putI64(48 + 8 * chance.below(6), chance.extreme());
        };
    }
}
