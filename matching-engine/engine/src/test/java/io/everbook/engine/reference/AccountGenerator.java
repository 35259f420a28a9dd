package io.everbook.engine.reference;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * Random accounts, policies of sessions, quotes, balances, fees and busts: such as traders live with, and some that are
 * refused.
 */
final class AccountGenerator {
    private static final int[] TRADERS = {11, 12, 21, 31};

    private final Chance chance;
    private final ReferenceState state;
    private final OrderGenerator orders;
    private long quoteIds;

    AccountGenerator(final Chance chance, final ReferenceState state, final OrderGenerator orders) {
        this.chance = chance;
        this.state = state;
        this.orders = orders;
    }

    /** Accounts for the first traders, two of them in one trade group, and where they need it, money. */
    Map<CommandBytes, Long> world() {
        final Map<CommandBytes, Long> world = new LinkedHashMap<>();
        if (state.limits.has(Family.ACCOUNTS)) {
            for (final int trader : TRADERS) {
                final int participant = trader / 10 + 1;
                world.put(account(trader, participant, trader < 20 ? 1 : 0), 1L);
                if (state.limits.hasRisk()) {
                    world.put(session(1, trader, trader, 0), 1L);
                    world.put(deposit(1, trader, 1, 50_000), 1L);
                    world.put(deposit(1, trader, 2, 5_000_000), 1L);
                }
            }
        }
        if (state.limits.hasRisk()) {
            for (int instrument = 1; instrument <= 3; instrument++) {
                world.put(CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT_RULES, 1, instrument, 0).putI64(48, NULL)
                    .putI32(120, 1).putI32(124, 2).putU8(128, 1), 1L);
            }
        }
        return world;
    }

    private static CommandBytes account(final int id, final int participant, final int group) {
        return CommandBytes.of(CommandBytes.DEFINE_ACCOUNT, 1, 0, 0)
            .putI32(48, id).putI32(52, participant).putI32(56, group);
    }

    private static CommandBytes session(final int sender, final int target, final int account, final int mode) {
        return CommandBytes.of(CommandBytes.CHANGE_SESSION, sender, 0, 0)
            .putI32(48, target).putI32(52, account).putU8(76, mode);
    }

    private static CommandBytes deposit(final int sender, final int account, final int asset, final long amount) {
        return CommandBytes.of(CommandBytes.ADJUST_BALANCE, sender, 0, 0)
            .putI32(48, account).putI32(52, asset).putI64(56, amount);
    }

    /** What traders send beside orders; null: nothing now. */
    CommandBytes ofTrader(final ReferenceSession session, final long until) {
        final int dice = chance.below(100);
        if (dice < 7 && state.limits.has(Family.QUOTES)) {
            return quotes(session, until);
        }
        if (dice < 8 && state.limits.has(Family.QUOTES)) {
            return CommandBytes.of(CommandBytes.SET_PROTECTION, session.id, orders.instrument(), until)
                .putI64(48, chance.percent(95) ? chance.between(0, 50_000) : chance.extreme())
                .putI64(56, chance.percent(95) ? chance.oneOf(0, 20, 100, 300) : chance.extreme());
        }
        if (dice == 9 && state.limits.has(Family.QUOTES) && chance.percent(state.logicVersion >= 8 ? 100 : 10)) {
            return chance.percent(75) ? protection(session, until)
                : CommandBytes.of(CommandBytes.SET_CANCEL_COUNTDOWN, session.id, orders.instrument(), until)
                    .putI64(48, chance.percent(90) ? chance.oneOf(0, 5_000, 20_000, 60_000) : chance.extreme());
        }
        return dice == 8 && state.limits.has(Family.ACCOUNTS) && chance.percent(30)
            ? CommandBytes.of(CommandBytes.SET_DEAD_MANS_SWITCH, session.id, 0, until)
                .putI64(48, chance.percent(90) ? chance.oneOf(0, 5_000, 20_000, 60_000) : chance.extreme()) : null;
    }

    private CommandBytes protection(final ReferenceSession session, final long until) {
        final CommandBytes c =
            CommandBytes.of(CommandBytes.PROTECT_MARKET_MAKER, session.id, orders.instrument(), until)
                .putI32(64, chance.percent(90) ? 0 : session.id + chance.below(3) - 1);
        return chance.percent(25) ? c.putI64(56, -1)
            : c.putI64(48, chance.percent(95) ? chance.between(0, 50_000) : chance.extreme())
                .putI64(56, chance.percent(95) ? chance.oneOf(0, 1, 1, 20, 100) : chance.extreme());
    }

    private CommandBytes quotes(final ReferenceSession session, final long until) {
        final CommandBytes c = CommandBytes.of(CommandBytes.MASS_QUOTE, session.id, 0, until)
            .putI64(48, chance.percent(98) ? ++quoteIds : chance.below(3))
            .putI32(56, chance.percent(90) ? 0 : orders.account(session));
        final List<Integer> known = List.copyOf(state.instruments.keySet());
        final int entries = chance.percent(98) ? chance.between(1, 3) : chance.oneOf(0, 8);
        for (int i = 0; i < entries; i++) {
            final int instrument = known.isEmpty() || chance.percent(3) ? orders.instrument()
                : known.get((i + chance.below(2)) % known.size());
            final long middle = orders.middle(instrument) + chance.between(-2, 2) * orders.tick(instrument);
            final long half = chance.between(chance.percent(5) ? 0 : 1, 3) * orders.tick(instrument);
            quote(c, 64 + 40 * i, instrument, middle - half, middle + half);
        }
        return c;
    }

    private void quote(final CommandBytes c, final int at, final int instrument, final long bid, final long ask) {
        final long bids = chance.percent(12) ? 0 : orders.quantity(instrument);
        final long asks = chance.percent(12) ? 0 : orders.quantity(instrument);
        c.putI64(at, bids == 0 && chance.percent(97) ? 0 : bid).putI64(at + 8, bids)
            .putI64(at + 16, asks == 0 && chance.percent(97) ? 0 : ask).putI64(at + 24, asks)
            .putI32(at + 32, instrument);
    }

    /** What those who watch over traders send. */
    CommandBytes ofRisk(final ReferenceSession sender, final long until) {
        final int account = state.accounts.isEmpty() || chance.percent(4) ? chance.between(-1, 40)
            : chance.oneOf(state.accounts.keySet());
        if (state.limits.has(Family.BALANCES) && chance.percent(40)) {
            final long amount = chance.percent(8) ? chance.extreme() : chance.between(-30_000, 60_000);
            return deposit(sender.id, chance.percent(95) ? account : 0, chance.oneOf(1, 1, 2, 2, 2, 3, 0), amount)
                .putI64(40, until);
        }
        return switch (chance.below(5)) {
            case 0 -> account(chance.between(-1, 60), chance.between(1, 6), chance.between(-1, 2))
                .putI32(CommandBytes.SESSION_AT, sender.id).putI64(40, until);
            case 1, 2 -> CommandBytes.of(CommandBytes.CHANGE_ACCOUNT, sender.id, 0, until)
                .putI32(48, account).putU8(52, chance.percent(2) ? 2 : chance.oneOf(0, 1, 1));
            default -> policy(sender, until);
        };
    }

    private CommandBytes policy(final ReferenceSession sender, final long until) {
        final ReferenceSession target = chance.oneOf(state.sessions.values().stream()
            .filter(session -> sender.hasAny(ReferenceSession.SYSTEM) || session.participant == sender.participant
                || chance.percent(10)).toList());
        final boolean throttled = chance.percent(40);
        return session(sender.id, chance.percent(97) ? target.id : chance.between(-1, 70),
            state.limits.hasRisk() && chance.percent(90) ? target.account : orders.account(target), chance.below(5))
            .putI64(40, until).putI64(56, chance.percent(97) ? chance.oneOf(0, 3_000, 20_000) : chance.extreme())
            .putI64(64, throttled ? chance.between(0, 5_000) : 0).putI32(72, throttled ? chance.between(1, 6) : 0)
            .putU8(77, chance.percent(98) ? chance.below(3) : 3);
    }

    /** Fees and busts. */
    CommandBytes ofMarketOps(final ReferenceSession sender, final long until) {
        final int instrument = orders.instrument();
        if (chance.percent(40)) {
            return CommandBytes.of(CommandBytes.SET_FEES, sender.id, chance.percent(30) ? 0 : instrument, until)
                .putI32(48, chance.percent(50) ? 0 : orders.account(chance.oneOf(state.sessions.values())))
                .putI32(52, chance.oneOf(0, -100, -20_000, 1_000, 1_000_001))
                .putI32(56, chance.oneOf(0, 300, 20_000, 55_555));
        }
        final ReferenceInstrument known = state.instruments.get(instrument);
        final long newest = known == null ? 1 : known.lastTradeId;
        return CommandBytes.of(CommandBytes.BUST_TRADE, sender.id, instrument, until)
            .putI64(48, newest - chance.between(-1, 5))
            .putI64(56, chance.percent(50) ? NULL : orders.price(instrument));
    }
}
