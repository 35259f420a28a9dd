package io.everbook.engine.reference;

import io.everbook.protocol.OrderType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * What comes with logic version 4, at random: scales, tick tables, windows of ids, replacements, and special orders
 * that follow, reduce or rest at their protection. Now and then it is sent to the rules before, which must refuse it.
 */
final class VenueGenerator {
    private static final long[][] QUOTE_RATIOS =
        {{1, 1}, {1, 7}, {3, 100}, {10, 3}, {2, 1}, {999_999_999_999_999_989L, 1_000_000_000_000_000_000L}};

    private final Chance chance;
    private final ReferenceState state;
    private final OrderGenerator orders;

    VenueGenerator(final Chance chance, final ReferenceState state, final OrderGenerator orders) {
        this.chance = chance;
        this.state = state;
        this.orders = orders;
    }

    /** Most worlds go over at once, half of those with scales; the others later, amid their orders, or never. */
    Map<CommandBytes, Long> world(final boolean hasWallets) {
        final Map<CommandBytes, Long> world = new LinkedHashMap<>();
        if (state.limits.has(Family.VENUES) && (hasWallets || chance.percent(80))) {
            final int newest = hasWallets || chance.percent(75) ? state.newestVersion : chance.between(4, 7);
            world.put(CommandBytes.of(CommandBytes.SITE_REPORT, 0, 0, 0).putI32(84, 1).putI32(88, newest),
                DefinitionGenerator.SITES_CONNECTION);
            IntStream.rangeClosed(2, newest).forEach(version ->
                world.put(CommandBytes.of(CommandBytes.CHANGE_LOGIC_VERSION, 1, 0, 0).putI32(48, version), 1L));
            IntStream.rangeClosed(1, chance.oneOf(0, 3)).forEach(instrument -> world.put(
                scaled(CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT_TERMS, 1, instrument, 0), instrument == 2), 1L));
        }
        return world;
    }

    boolean isDue(final int percent) {
        return state.limits.has(Family.VENUES) && chance.percent(percent)
            && (state.hasVenueRules() || chance.percent(10));
    }

    private CommandBytes scaled(final CommandBytes c, final boolean dividesLots) {
        final long[] quote = QUOTE_RATIOS[chance.below(QUOTE_RATIOS.length)];
        return c.putI64(48, chance.oneOf(1, 1, 3)).putI64(56, dividesLots ? chance.oneOf(1, 2, 10) : 1)
            .putI64(64, quote[0]).putI64(72, quote[1]).putU8(400, 8).putU8(401, 2);
    }

    CommandBytes terms(final ReferenceSession sender, final long until) {
        final int id = orders.instrument();
        final CommandBytes c = CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT_TERMS, sender.id, id, until);
        if (chance.percent(20) || !state.instruments.containsKey(id)) {
            scaled(c, chance.percent(20)).putU8(401, chance.oneOf(2, 2, 6));
        } else {
            final CommandBytes before = state.instruments.get(id).terms.command();
            IntStream.of(48, 56, 64, 72, 400).forEach(at -> c.putI64(at, before.i64(at)));
        }
        final long tick = state.instruments.containsKey(id) ? state.instruments.get(id).tickSize : 1;
        for (int row = chance.oneOf(0, 0, 0, 1, 2, 3) - 1; row >= 0; row--) {
            c.putI64(80 + 8 * row, (96 + 6 * row) * tick).putI64(240 + 8 * row, chance.between(1, 3) * tick);
        }
        c.putU8(402, chance.oneOf(0, 1, 1)).putU8(403, chance.below(2));
        return chance.percent(10) ? c.putI64(chance.oneOf(48, 56, 64, 72, 80, 88, 240, 248, 400), chance.extreme()) : c;
    }

    CommandBytes window(final ReferenceSession session, final long until) {
        return CommandBytes.of(CommandBytes.SET_CLIENT_ID_WINDOW, session.id, 0, until)
            .putI32(48, chance.oneOf(0, 0, 1, 3, 8, 8, 30, -1, 16_385));
    }

    CommandBytes replace(final OrderGenerator.Target target, final CommandBytes order) {
        final CommandBytes c = CommandBytes.of(
            CommandBytes.CANCEL_REPLACE, target.sender.id, target.instrument, order.validUntilNs());
        System.arraycopy(order.array(), 48, c.array(), 48, order.length() - 48);
        if (target.order != null && chance.percent(95)) {
            c.putU8(144, target.order.side.value());
        }
        return c.putI64(152, target.orderId).put(160, target.clientId)
            .putU8(176, chance.percent(98) ? chance.between(1, 2) : chance.oneOf(0, 3));
    }

    /** Gives a special order what fits it of the new terms. */
    CommandBytes special(final CommandBytes c) {
        if (c.u8(145) == OrderType.PEGGED.value() && isDue(80)) {
            c.putU8(149, chance.oneOf(2, 4, 5)).putI64(64, chance.percent(60) ? NULL : orders.price(c.instrument()));
            flag(c, 147, ReferenceOrder.FOLLOWS, c.u8(146) == 3 || c.u8(146) == 4 ? 3 : 85);
        } else if (c.i64(64) == NULL && (c.i64(88) != NULL || c.i32(136) != 0) && matches(c)) {
            c.putI64(120, isDue(50) ? chance.below(4) * orders.tick(c.instrument()) : c.i64(120));
            flag(c, 147, ReferenceOrder.REST_AT_PROTECTION, c.i64(120) == NULL ? 0 : 75);
        }
        if (c.i32(136) != 0 && c.i64(88) != NULL && chance.percent(50)) {
            c.putI64(88, orders.price(c.instrument()));
        }
        return tied(againstPosition(reducing(c, 147)));
    }

    /** Ties most stops that could close a position. Before logic version 8 the field is padding. */
    private CommandBytes tied(final CommandBytes c) {
        final ReferenceInstrument i = state.instruments.get(c.instrument());
        if (!state.limits.positions() || i == null) {
            return c;
        }
        final int account = c.i32(140) == 0 ? state.sessions.get(c.session()).account : c.i32(140);
        final boolean fits = (c.i64(88) != NULL || c.i32(136) != 0)
            && Long.signum(i.positions.getOrDefault(account, 0L)) == (c.u8(144) == 1 ? -1 : 1);
        if (!chance.percent(fits ? 80 : 2)) {
            return c;
        }
        c.putU8(chance.percent(98) ? 150 : 151, chance.percent(98) ? chance.oneOf(1, 2, 2) : 3)
            .putU8(147, c.u8(147) | chance.oneOf(0, ReferenceOrder.SPECIAL));
        if (c.u8(150) == ReferenceOrder.WHOLE && chance.percent(95)) {
            c.putI64(72, NULL).putI64(96, NULL).putI64(120, NULL)
                .putU8(147, c.u8(147) & ~ReferenceOrder.REST_AT_PROTECTION);
        }
        return c;
    }

    private boolean matches(final CommandBytes c) {
        return state.instruments.containsKey(c.instrument()) && state.instruments.get(c.instrument()).matches();
    }

    /** Most of those that may only reduce get the side on which they can. */
    private CommandBytes againstPosition(final CommandBytes c) {
        final ReferenceInstrument i = state.instruments.get(c.instrument());
        if (i == null || (c.u8(147) & ReferenceOrder.REDUCE_ONLY) == 0 || c.i64(88) != NULL || chance.percent(10)) {
            return c;
        }
        if (state.isBounded() && chance.percent(15)) {
            c.putI64(72, Math.abs(i.positions.getOrDefault(state.sessions.get(c.session()).account, 1L)));
        }
        return c.putU8(144, i.positions.getOrDefault(state.sessions.get(c.session()).account, 0L) < 0 ? 1 : 2);
    }

    CommandBytes list(final CommandBytes c) {
        return reducing(reducing(c.u8(48) == 3 ? reducing(c, 195) : c, 147), 99);
    }

    private CommandBytes reducing(final CommandBytes c, final int at) {
        return flag(c, at, ReferenceOrder.REDUCE_ONLY, state.limits.positions() ? 50 : 1);
    }

    private CommandBytes flag(final CommandBytes c, final int at, final int flag, final int percent) {
        return isDue(percent) ? c.putU8(at, c.u8(at) | flag) : c;
    }
}
