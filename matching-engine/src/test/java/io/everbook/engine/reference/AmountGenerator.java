package io.everbook.engine.reference;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * Random assets, order limit options and bust windows. Some are sent before logic version 7, which must refuse them.
 */
final class AmountGenerator {
    /** The instrument whose prices and quantities have no bounds. */
    private static final int UNBOUNDED = 3;

    private final Chance chance;
    private final ReferenceState state;
    private final OrderGenerator orders;

    AmountGenerator(final Chance chance, final ReferenceState state, final OrderGenerator orders) {
        this.chance = chance;
        this.state = state;
        this.orders = orders;
    }

    boolean isDue() {
        return state.limits.has(Family.AMOUNTS) && chance.below(state.isBounded() ? 72 : 2_000) == 0;
    }

    CommandBytes command(final ReferenceSession sender, final long until) {
        final int instrument = orders.instrument();
        if (chance.percent(15)) {
            return filters(sender, until);
        }
        return switch (chance.below(11)) {
            case 0 -> CommandBytes.of(CommandBytes.DEFINE_ASSET, sender.id, 0, until)
                .putI32(48, chance.between(-1, 40)).putI32(52, chance.oneOf(-1, 0, 2, 2, 6, 8, 8, 30, 31));
            case 1 -> CommandBytes.of(CommandBytes.SET_BUST_WINDOW, sender.id, 0, until)
                .putI32(48, chance.oneOf(0, 1, 5, 20, 100, 1_024, 70_000, 30_000_000, 30_000_001));
            case 2 -> CommandBytes.of(CommandBytes.REMOVE_INSTRUMENT, sender.id,
                hasPositions(instrument) ? instrument : 0, until);
            case 3 -> CommandBytes.of(CommandBytes.ADJUST_BALANCE, sender.id, 0, until)
                .putI32(48, chance.oneOf(0, 11, 12, 21, 31)).putI32(52, chance.between(1, 2))
                .putI64(56, (1L << chance.between(59, 62)) * chance.oneOf(-1, 1, 1));
            case 4, 5 -> correction(sender, instrument, until);
            case 6, 7, 8 -> closing(sender, until);
            default -> CommandBytes.of(CommandBytes.SET_ORDER_LIMITS, sender.id, instrument, until)
                .putU8(48, chance.percent(50) ? 15 : chance.below(18));
        };
    }

    /** Closes an account, defines a closed one again, or busts a trade of a closed one. */
    private CommandBytes closing(final ReferenceSession sender, final long until) {
        final ReferenceInstrument traded = state.instruments.values().stream()
            .filter(each -> each.tradeOfClosedAccount != 0).findFirst().orElse(null);
        if (traded != null && chance.percent(30)) {
            return CommandBytes.of(CommandBytes.BUST_TRADE, sender.id, traded.id, until)
                .putI64(48, traded.tradeOfClosedAccount).putI64(56, orders.price(traded.id));
        }
        final int id = state.accounts.isEmpty() || chance.percent(60)
            ? chance.oneOf(0, 11, 12, 21, 31) : chance.oneOf(state.accounts.keySet());
        return state.accounts.containsKey(id) || chance.percent(20)
            ? CommandBytes.of(CommandBytes.CLOSE_ACCOUNT, sender.id, 0, until).putI32(48, id)
            : CommandBytes.of(CommandBytes.DEFINE_ACCOUNT, sender.id, 0, until).putI32(48, id).putI32(52, id / 10 + 1);
    }

    /** The instruments that a world starts with must stay, so they are removed only where that is refused. */
    private boolean hasPositions(final int id) {
        return state.isBounded() && state.instruments.containsKey(id)
            && ReferencePositions.areOpen(state, state.instruments.get(id));
    }

    /** A price that takes a trade's value, and so the balances, close to 2^63. */
    private CommandBytes correction(final ReferenceSession sender, final int id, final long until) {
        final ReferenceInstrument known = state.instruments.get(id);
        return CommandBytes.of(CommandBytes.BUST_TRADE, sender.id, id, until)
            .putI64(48, known == null ? 1 : known.lastTradeId - chance.below(chance.oneOf(1, 3, 100)))
            .putI64(56, orders.isHuge() && chance.percent(70)
                ? Long.MAX_VALUE / orders.lot(id) / chance.oneOf(-9, -4, 2, 4, 6, 9) : orders.price(id));
    }

    /** Lifts the bounds that other changes have set, or sets a maximum that orders by amount can reach. */
    private CommandBytes filters(final ReferenceSession sender, final long until) {
        final boolean wide = orders.isHuge();
        return CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT, sender.id, wide ? UNBOUNDED : 1, until)
            .putI64(48, 1).putI64(56, 1).putI64(64, wide ? -Long.MAX_VALUE : 1).putI64(72, Long.MAX_VALUE)
            .putI64(80, 1).putI64(88, wide ? Long.MAX_VALUE : 12);
    }

    /** Returns a market order by amount, a large order that tends to add to a position, or mostly null. */
    CommandBytes order(final ReferenceSession session, final long until) {
        final ReferenceInstrument unbounded = state.instruments.get(UNBOUNDED);
        if (!state.isBounded() || !state.limits.has(Family.AMOUNTS)) {
            return null;
        }
        if (chance.percent(2)) {
            return CommandBytes.of(CommandBytes.NEW_SPECIAL_ORDER, session.id, orders.openInstrument(), until)
                .put(48, orders.clientId(session)).putI64(64, NULL).putI64(72, NULL).putI64(88, NULL)
                .putI64(80, 1_000L << chance.below(chance.oneOf(4, 54))).putI64(96, NULL).putI64(120, NULL)
                .putU8(144, chance.oneOf(1, 1, 2)).putU8(145, 1).putU8(146, 3).putU16(148, 0xFFFF);
        }
        if (!orders.isHuge() || unbounded == null || !unbounded.matches() || !chance.percent(20)) {
            return null;
        }
        final boolean buys = session.id % 2 == 0 || session.id > 30;
        return CommandBytes.of(CommandBytes.NEW_ORDER, session.id, UNBOUNDED, until).put(48, orders.clientId(session))
            .putI64(64, orders.middle(UNBOUNDED)).putI64(72, Long.MAX_VALUE / chance.oneOf(3, 120, 400, 1_000, 5_000))
            .putU8(80, buys == chance.percent(75) ? 1 : 2).putU8(81, 2).putU8(82, 1);
    }
}
