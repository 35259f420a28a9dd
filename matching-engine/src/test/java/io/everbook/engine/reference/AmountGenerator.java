package io.everbook.engine.reference;

/**
 * Random assets, order limit options and bust windows. Some are sent before logic version 7, which must refuse them.
 */
final class AmountGenerator {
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
}
