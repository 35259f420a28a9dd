package io.everbook.engine.reference;

import io.everbook.protocol.InstrumentState;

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
        return state.limits.has(Family.AMOUNTS)
            && chance.below(isRecovering() ? 8 : state.isBounded() ? 50 : 2_000) == 0;
    }

    /** After an overflow the operator tries to settle the trade, and soon lets trading continue. */
    private boolean isRecovering() {
        final ReferenceInstrument i = state.instruments.get(UNBOUNDED);
        return i != null && i.lastUnsettledTrade != 0
            && (i.state == InstrumentState.HALTED || i.state == InstrumentState.OPENING_AUCTION || hasDisabled(i));
    }

    private boolean hasDisabled(final ReferenceInstrument i) {
        return state.accounts.containsKey(i.lastDisabledAccount) && !state.accounts.get(i.lastDisabledAccount).enabled;
    }

    private CommandBytes recovery(final ReferenceSession sender, final long until) {
        final ReferenceInstrument i = state.instruments.get(UNBOUNDED);
        if (chance.percent(45)) {
            return correction(sender, UNBOUNDED, until);
        }
        return hasDisabled(i)
            ? CommandBytes.of(CommandBytes.CHANGE_ACCOUNT, sender.id, 0, until).putI32(48, i.lastDisabledAccount)
                .putU8(52, 1)
            : CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT_STATE, sender.id, UNBOUNDED, until)
                .putU8(48, i.collects() ? 3 : 2);
    }

    /** Under a risk policy, a session without an enabled account is only ever rejected. */
    boolean canTrade(final ReferenceSession session) {
        return state.accounts.containsKey(session.account) && state.accounts.get(session.account).enabled;
    }

    CommandBytes command(final ReferenceSession sender, final long until) {
        if (isRecovering()) {
            return recovery(sender, until);
        }
        final int instrument = orders.instrument();
        final ReferenceSession trader = state.sessions.get(chance.oneOf(11, 12, 21, 31));
        if (state.limits.hasRisk() && trader != null && !canTrade(trader) && chance.percent(60)) {
            return trader.account == 0
                ? CommandBytes.of(CommandBytes.CHANGE_SESSION, sender.id, 0, until).putI32(48, trader.id)
                    .putI32(52, trader.id)
                : CommandBytes.of(CommandBytes.CHANGE_ACCOUNT, sender.id, 0, until).putI32(48, trader.account)
                    .putU8(52, 1);
        }
        if (state.logicVersion >= 9 && chance.percent(30)) {
            return setting(sender, instrument, until);
        }
        if (chance.percent(15)) {
            return filters(sender, until);
        }
        return switch (chance.below(13)) {
            case 0 -> CommandBytes.of(CommandBytes.DEFINE_ASSET, sender.id, 0, until)
                .putI32(48, chance.between(-1, 40)).putI32(52, chance.oneOf(-1, 0, 2, 2, 6, 8, 8, 30, 31));
            case 1 -> CommandBytes.of(CommandBytes.SET_BUST_WINDOW, sender.id, 0, until)
                .putI32(48, chance.oneOf(0, 1, 5, 20, 100, 1_024, 70_000, 30_000_000, 30_000_001));
            case 2 -> CommandBytes.of(CommandBytes.REMOVE_INSTRUMENT, sender.id,
                hasPositions(instrument) ? instrument : 0, until);
            case 3 -> CommandBytes.of(CommandBytes.ADJUST_BALANCE, sender.id, 0, until)
                .putI32(48, chance.oneOf(0, 11, 12, 21, 31)).putI32(52, chance.between(1, 2))
                .putI64(56, (1L << chance.between(59, 62)) * chance.oneOf(-1, 1, 1));
            case 4, 5 -> correction(sender, orders.isHuge() ? UNBOUNDED : instrument, until);
            case 6, 7, 8, 9, 10 -> closing(sender, until);
            default -> CommandBytes.of(CommandBytes.SET_ORDER_LIMITS, sender.id, instrument, until)
                .putU8(48, chance.percent(50) ? 15 + 16 * chance.below(2) : chance.below(36))
                .putU16(50, chance.oneOf(0, 0, 0, 2, 3, 5, 100, 1_000, 0xFFFF, 0xFFFF, 0xFFFF, 1_001))
                .putI32(52, chance.oneOf(0, 0, 0, 1, 2, 3, 200, 200, Integer.MAX_VALUE, Integer.MAX_VALUE, -1));
        };
    }

    /** Mostly ends a closing-only state if there is one, because it stops much of the flow. */
    private CommandBytes setting(final ReferenceSession sender, final int instrument, final long until) {
        final int closed = state.instruments.values().stream().filter(each -> each.isClosingOnly)
            .mapToInt(each -> each.id).findFirst().orElse(0);
        final int account = state.accounts.values().stream().filter(each -> each.settings[7] == 1)
            .mapToInt(each -> each.id).findFirst().orElse(0);
        if (closed + account > 0 && chance.percent(85)) {
            return CommandBytes.of(CommandBytes.CHANGE_SETTING, sender.id, closed, until)
                .putI32(56, closed == 0 ? account : 0).putU8(60, 7);
        }
        final int key = chance.oneOf(0, 1, 2, 3, 4, 4, 5, 5, 6, 6, 7, 7, 7, 7, 8);
        final boolean isOfInstrument = chance.percent(key == 5 || key == 6 ? 5 : 50);
        return CommandBytes.of(CommandBytes.CHANGE_SETTING, sender.id, isOfInstrument ? instrument : 0, until)
            .putI64(48, key == 7 ? chance.oneOf(0, 1, 1, 1, 1, 2, 3)
                : chance.oneOf(-1, 0, 0, 0, 1, 1, 2, 5, 30, 1_000, 1_001, Integer.MAX_VALUE))
            .putI32(56, chance.percent(isOfInstrument ? 5 : 85) ? chance.oneOf(11, 12, 21, 31, 99) : 0).putU8(60, key);
    }

    /** Closes an account, defines a closed one again, or busts a trade of a closed one. */
    private CommandBytes closing(final ReferenceSession sender, final long until) {
        final ReferenceInstrument traded = state.instruments.values().stream()
            .filter(each -> each.tradeOfClosedAccount != 0).findFirst().orElse(null);
        if (traded != null && chance.percent(70)) {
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
        if (known != null && known.lastUnsettledTrade != 0 && chance.percent(70)) {
            return CommandBytes.of(CommandBytes.BUST_TRADE, sender.id, id, until)
                .putI64(48, known.lastUnsettledTrade).putI64(56, chance.percent(10) ? NULL : orders.price(id));
        }
        return CommandBytes.of(CommandBytes.BUST_TRADE, sender.id, id, until)
            .putI64(48, known == null ? 1 : known.lastTradeId - chance.below(chance.oneOf(1, 3, 100)))
            .putI64(56, orders.isHuge() && chance.percent(25)
                ? Long.MAX_VALUE / orders.lot(id) / chance.oneOf(-9, -4, 2, 4, 6, 9)
                : orders.price(id) * (orders.isHuge() ? chance.oneOf(-1, 1) : 1));
    }

    /** Lifts the bounds that other changes have set, or sets a maximum that orders by amount can reach. */
    private CommandBytes filters(final ReferenceSession sender, final long until) {
        final boolean wide = orders.isHuge();
        return CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT, sender.id, wide ? UNBOUNDED : 1, until)
            .putI64(48, 1).putI64(56, 1).putI64(64, wide ? -Long.MAX_VALUE : 1).putI64(72, Long.MAX_VALUE)
            .putI64(80, 1).putI64(88, wide ? Long.MAX_VALUE : 12);
    }

    /** Returns an order that is aimed at a limit, or mostly null. */
    CommandBytes order(final ReferenceSession session, final long until) {
        final ReferenceInstrument i =
            state.instruments.get(orders.isHuge() && chance.percent(30) ? UNBOUNDED : orders.instrument());
        if (!state.isBounded() || !state.limits.has(Family.AMOUNTS) || i == null || !i.matches()) {
            return null;
        }
        final CommandBytes c = CommandBytes.of(CommandBytes.NEW_SPECIAL_ORDER, session.id, i.id, until)
            .put(48, orders.clientId(session)).putI64(64, NULL).putI64(72, NULL).putI64(80, NULL).putI64(88, NULL)
            .putI64(96, NULL).putI64(120, NULL).putU8(144, 1).putU8(145, 1).putU8(146, 1).putU16(148, 0xFFFF);
        if (chance.percent(Sums.of(i.asks, ReferenceOrder::leaves) > i.maxQuantity ? 25 : 1)) {
            return c.putI64(80, 1_000L << chance.below(chance.oneOf(4, 54)));
        }
        final long position = i.positions.getOrDefault(session.account, 0L);
        if (state.limits.positions() && position != 0 && i.rules.minNotional() > 0 && chance.percent(15)) {
            return c.putI64(64, Math.max(i.tickSize, i.minPrice)).putI64(72, Math.abs(position))
                .putU8(144, position < 0 ? 1 : 2).putU8(145, 2).putU8(146, 3).putU8(147, ReferenceOrder.REDUCE_ONLY);
        }
        return orders.isHuge() && i.id == UNBOUNDED && chance.percent(70) ? large(c) : null;
    }

    /** One trader keeps selling and one keeps buying, in ways that pass the check at entry. The others quote. */
    private CommandBytes large(final CommandBytes c) {
        c.putI64(72, Long.MAX_VALUE / chance.oneOf(3, 120, 250, 250, 400));
        return switch (c.session()) {
            case 21 -> c.putI64(64, orders.tick(UNBOUNDED)).putU8(144, 2).putU8(145, 2).putU8(146, 3);
            case 31 -> c;
            default -> c.putI64(64, orders.middle(UNBOUNDED)).putU8(144, chance.between(1, 2)).putU8(145, 2);
        };
    }
}
