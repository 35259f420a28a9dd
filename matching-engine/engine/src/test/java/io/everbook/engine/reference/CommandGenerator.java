package io.everbook.engine.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Makes the next random step from a seed and the reference's state: order flow of several participants, sessions and
 * instruments over several connections, and everything that goes wrong on the way. A negative seed adds wallet
 * services and promotions, which then make up most of the commands.
 */
final class CommandGenerator {
    /** Seeds up to this one add names and calendars to the wallet services, in whose worlds days pass. */
    static final long CALENDAR_SEEDS = -1_000;

    private static final int REMEMBERED = 100;
    private static final long START_NS = 1_700_000_000_000_000_000L;

    private static final long NO_NUMBER = Long.MIN_VALUE;

    private final Chance chance;
    private final ReferenceState state;
    private final Player player;
    private final OrderGenerator orders;
    private final AccountGenerator accounts;
    private final SpecialGenerator specials;
    private final VenueGenerator venues;
    private final AmountGenerator amounts;
    private final TieGenerator ties;
    private final InstrumentGenerator instruments;
    private final DefinitionGenerator definitions;
    private final WalletGenerator wallets;
    private final boolean hasWallets;
    private final DirectoryGenerator directory;
    private final List<Step> setup = new ArrayList<>();
    private final List<Step> numbered = new ArrayList<>();
    private final List<Integer> entered = new ArrayList<>();
    private long timeNs = START_NS;
    private int steps;

    CommandGenerator(final long seed, final ReferenceEngine reference, final Player player) {
        this.chance = new Chance(seed);
        this.state = reference.state;
        this.hasWallets = seed < 0 && state.limits.has(Family.CUSTODY) && state.limits.has(Family.VENUES);
        this.wallets = new WalletGenerator(chance, reference);
        this.directory =
            seed <= CALENDAR_SEEDS && state.limits.has(Family.DIRECTORY) ? new DirectoryGenerator(chance, state) : null;
        this.player = player;
        this.orders = new OrderGenerator(chance, state);
        this.accounts = new AccountGenerator(chance, state, orders);
        this.specials = new SpecialGenerator(chance, state, orders);
        this.venues = new VenueGenerator(chance, state, orders);
        this.amounts = new AmountGenerator(chance, state, orders);
        this.ties = new TieGenerator(chance, state, orders);
        this.instruments = new InstrumentGenerator(chance, state);
        this.definitions = new DefinitionGenerator(chance, state);
        final BiConsumer<CommandBytes, Long> add = (command, connection) ->
            setup.add(step(connection, command).numberFromNext(command.session() == 0 ? NO_NUMBER : 0));
        definitions.world(chance.oneOf(1, 2, 8, 64)).forEach(add);
        if (hasWallets) {
            ChannelGenerator.beforeUpgrade().forEach(add);
        }
        venues.world(hasWallets).forEach(add);
        accounts.world().forEach(add);
        if (hasWallets) {
            ChannelGenerator.world().forEach(add);
        }
    }

    static Limits limitsOf(final long seed) {
        final Chance chance = new Chance(~seed);
        final int partition = chance.oneOf(1, 1, 1, 2, 32_767);
        final Limits limits = seed >= 0 && chance.percent(50)
            ? new Limits(partition, chance.between(3, 30), chance.between(5, 7), chance.between(8, 10),
                chance.between(7, 9), chance.between(3, 5))
            : new Limits(partition, 1 << 12, 64, 64, 64, 16);
        final Limits known = limits.with(Family.OF_ENGINE);
        return known.has(Family.BALANCES) && chance.percent(seed < 0 ? 65 : 35) ? known.withBalances()
            : known.has(Family.VENUES) && chance.percent(40) ? known.withPositions() : known;
    }

    Step next() {
        final Step step = steps < setup.size() ? setup.get(steps) : random();
        steps++;
        return step;
    }

    int setupLength() {
        return setup.size();
    }

    private Step step(final long connection, final CommandBytes command) {
        timeNs += chance.percent(5) ? -chance.below(5_000)
            : chance.below(state.limits.has(Family.PHASES) && chance.percent(1) ? 50_000 : 1_000);
        state.instruments.values().forEach(i -> {
            skipTo(i.extendedUntil, 30);
            skipTo(i.restsAt(timeNs) ? i.rowLastsUntil : 0, 1);
        });
        final int id = steps < setup.size() || setup.isEmpty() ? setup.size() : steps;
        return new Step(id, connection, timeNs, partitioned(command)).restoreAfter(chance.below(150) == 0)
            .quarantined(steps >= setup.size() && !setup.isEmpty() && chance.below(200) == 0);
    }

    /** The bounds of auctions last for seconds, which ordinary steps would never reach. */
    private void skipTo(final long laterNs, final int percent) {
        if (laterNs > timeNs && laterNs - timeNs < ReferenceDailyLimits.HOUR_NS && chance.percent(percent)) {
            timeNs = laterNs - chance.below(2);
        }
    }

    private CommandBytes partitioned(final CommandBytes command) {
        return command == null ? null : command.putU16(CommandBytes.PARTITION_AT, state.limits.partition());
    }

    private Step random() {
        final int dice = chance.below(1000);
        if (dice < 50) {
            return sessionAndConnection();
        }
        if (dice < 110 && !numbered.isEmpty()) {
            return resend();
        }
        final Step step = dice < 115 ? garbage() : hasWallets && chance.percent(70) ? ofWallets() : command();
        if (chance.percent(3)) {
            malform(step);
        }
        return step;
    }

    private Step ofWallets() {
        if (chance.percent(2)) {
            timeNs += ReferenceDailyLimits.HOUR_NS * chance.oneOf(1, 1, 1, 2, 11, 23);
        }
        final CommandBytes c = directory != null && (directory.hasPlan() || chance.percent(6))
            ? directory.command() : wallets.command();
        final ReferenceSession session = state.sessions.get(c.session());
        if (session == null) {
            final boolean fromLog = chance.percent(c.template() == CommandBytes.GENERATION_STARTED ? 95 : 20);
            return step(chance.percent(3) ? 1 : fromLog ? 0 : DefinitionGenerator.SITES_CONNECTION, c);
        }
        if (session.connection == 0) {
            return logon(session);
        }
        final Step step = step(connectionOf(session), c.putI64(40, validUntil())).numberFromNext(0);
        remember(step);
        return step;
    }

    private Step sessionAndConnection() {
        final boolean isAnySwitchSet = state.sessions.values().stream().anyMatch(each -> each.deadMansSetting != 0);
        if (state.limits.has(Family.AMOUNTS) && chance.percent(isAnySwitchSet ? 50 : 3)) {
            return step(chance.percent(95) ? 0 : chance.below(14), definitions.gatewayRemark());
        }
        if (state.limits.has(Family.DISKS) && chance.percent(40)) {
            return step(chance.percent(95) ? DefinitionGenerator.SITES_CONNECTION : chance.below(14),
                CommandBytes.of(CommandBytes.DISK_REPORT, 0, 0, 0).putI64(48, chance.between(-1, 1))
                    .putI32(56, chance.below(3)).putI32(60, chance.between(3, 4)));
        }
        final int dice = chance.below(108);
        if (dice >= 100) {
            return step(chance.percent(95) ? DefinitionGenerator.SITES_CONNECTION : chance.below(14),
                chance.percent(80) ? definitions.siteReport() : definitions.leaderMove());
        }
        if (dice < 15 && state.limits.has(Family.PHASES) && chance.percent(50)) {
            return step(0, definitions.timeAdvanced());
        }
        if (dice < 15) {
            return step(0, definitions.connectionOpened());
        }
        if (dice < 22) {
            return step(0, definitions.connectionClosed());
        }
        if (dice < 28) {
            return step(0, definitions.termStarted());
        }
        if (dice < 60) {
            return logon(anySession());
        }
        if (dice < 65) {
            return step(chance.below(12), CommandBytes.of(CommandBytes.LOGON, chance.between(-1, 99), 0, 0));
        }
        if (dice < 85) {
            final ReferenceSession session = anySession();
            return step(connectionOf(session), CommandBytes.of(CommandBytes.TEST_REQUEST, session.id, 0, 0));
        }
        return confused(dice);
    }

    private Step confused(final int dice) {
        final Step sound = dice < 90 ? step(chance.between(1, 9), definitions.connectionOpened())
            : step(0, orders.enter(anySession(), orders.instrument(), 0));
        return dice < 95 ? sound : step(0, definitions.connectionOpened()
            .putI64(CommandBytes.NUMBER_AT, chance.below(2)).putI32(CommandBytes.SESSION_AT, chance.below(3)));
    }

    private ReferenceSession anySession() {
        return chance.oneOf(state.sessions.values());
    }

    private Step logon(final ReferenceSession session) {
        final List<Long> own = state.connections.entrySet().stream()
            .filter(entry -> entry.getValue() == session.participant).map(Map.Entry::getKey)
            .collect(Collectors.toList());
        if (own.isEmpty() && chance.percent(80)) {
            return step(0, definitions.connectionFor(session.participant));
        }
        final long connection = own.isEmpty() || chance.percent(5) ? chance.between(0, 12) : chance.oneOf(own);
        return step(connection, CommandBytes.of(CommandBytes.LOGON, session.id, 0, 0));
    }

    private long connectionOf(final ReferenceSession session) {
        return chance.percent(2) ? chance.between(1, 12) : session.connection;
    }

    private Step command() {
        final ReferenceSession session = sender();
        if (session.connection == 0 && chance.percent(80)) {
            return logon(session);
        }
        final Step step = ordinary(session, chance.below(state.limits.has(Family.PHASES) ? 100 : 96));
        step.numberFromNext(chance.percent(97) ? 0 : oddNumber());
        remember(step);
        return step;
    }

    private long oddNumber() {
        return chance.percent(10) ? chance.extreme() : chance.between(-12, 4);
    }

    private ReferenceSession sender() {
        final List<ReferenceSession> traders = state.sessions.values().stream()
            .filter(session -> session.hasAny(ReferenceSession.TRADER)).toList();
        final List<ReferenceSession> funded = traders.stream().filter(amounts::canTrade).toList();
        if (state.limits.hasRisk() && !funded.isEmpty() && chance.percent(75)) {
            return chance.oneOf(funded);
        }
        return traders.isEmpty() || chance.percent(8) ? anySession() : chance.oneOf(traders);
    }

    private Step ordinary(final ReferenceSession session, final int dice) {
        final long until = validUntil();
        final CommandBytes reaction = instruments.afterOwnAuction(until);
        if (reaction != null) {
            return step(connectionOf(state.operator()), reaction);
        }
        if (amounts.isDue()) {
            final ReferenceSession sender = chance.percent(5) ? session : state.operator();
            return step(connectionOf(sender), amounts.command(sender, until));
        }
        if (dice < 54 || dice < 92 && session.orders.isEmpty() && chance.percent(70)) {
            final Step step = step(connectionOf(session), newOrder(session, until));
            entered.add(step.id);
            return step;
        }
        if (dice < 92 && venues.isDue(15)) {
            final OrderGenerator.Target target = orders.target(session);
            return step(connectionOf(session), chance.percent(5) ? venues.window(session, until)
                : venues.replace(target, venues.special(specials.enter(session, target.instrument, until))));
        }
        if (dice < 72) {
            final OrderGenerator.Target target = orders.target(session);
            return naming(target, step(connectionOf(session), orders.cancel(target, until)));
        }
        if (dice < 92) {
            final OrderGenerator.Target target = orders.target(session);
            final boolean special = state.limits.has(Family.SPECIAL_ORDERS) && chance.percent(45);
            return naming(target, step(connectionOf(session),
                special ? specials.amend(target, until) : orders.amend(target, until)));
        }
        return administration(until);
    }

    private CommandBytes newOrder(final ReferenceSession session, final long until) {
        final CommandBytes large = amounts.order(session, until);
        final CommandBytes other = large == null ? accounts.ofTrader(session, until) : large;
        if (other != null) {
            return other;
        }
        final int instrument = orders.openInstrument();
        final CommandBytes aimed = ties.order(session, instrument, until);
        if (aimed != null) {
            return aimed;
        }
        if (state.limits.has(Family.LISTS) && chance.percent(10)) {
            return venues.list(specials.list(session, instrument, until));
        }
        return state.limits.has(Family.SPECIAL_ORDERS) && chance.percent(55)
            ? venues.special(specials.enter(session, instrument, until)) : orders.enter(session, instrument, until);
    }

    private Step administration(final long until) {
        if (chance.percent(25)) {
            final ReferenceSession session = anySession();
            return step(connectionOf(session), orders.massCancel(session, until));
        }
        if (state.limits.has(Family.ACCOUNTS) && chance.percent(25)) {
            return accountAdministration(until);
        }
        final boolean ofInstrument = chance.percent(state.limits.has(Family.PHASES) ? 80 : 55);
        final int role = ofInstrument ? ReferenceSession.MARKET_OPS : ReferenceSession.SYSTEM;
        final List<ReferenceSession> operators = state.sessions.values().stream()
            .filter(session -> session.hasAny(role)).toList();
        final ReferenceSession session = chance.percent(5) ? anySession() : chance.oneOf(operators);
        if (ofInstrument && venues.isDue(10)) {
            return step(connectionOf(session), venues.terms(session, until));
        }
        return step(connectionOf(session), ofInstrument ? instruments.command(session, until)
            : definitions.definition(session, until));
    }

    private Step accountAdministration(final long until) {
        final boolean risk = !state.limits.has(Family.BALANCES) || chance.percent(65);
        final int roles = risk ? ReferenceSession.RISK | ReferenceSession.SYSTEM : ReferenceSession.MARKET_OPS;
        final ReferenceSession session = chance.percent(3) ? anySession() : chance.oneOf(
            state.sessions.values().stream().filter(each -> each.hasAny(roles)).toList());
        return step(connectionOf(session),
            risk ? accounts.ofRisk(session, until) : accounts.ofMarketOps(session, until));
    }

    private Step naming(final OrderGenerator.Target target, final Step step) {
        if (target.orderId != 0 && target.order != null) {
            return step.orderOf(player.stepOf(target.order.id));
        }
        return target.finished && !entered.isEmpty() ? step.orderOf(chance.oneOf(entered)) : step;
    }

    private long validUntil() {
        if (chance.percent(93)) {
            return 0;
        }
        return chance.percent(10) ? chance.extreme() : Math.max(state.timeNs, timeNs) + chance.between(-600, 1_500);
    }

    private void remember(final Step step) {
        numbered.add(step);
        if (numbered.size() > REMEMBERED) {
            numbered.remove(0);
        }
    }

    private Step resend() {
        final Step first = numbered.get(Math.max(0, numbered.size() - 1 - chance.below(chance.oneOf(3, 20, 100))));
        final ReferenceSession session = state.sessions.get(new CommandBytes(first.bytes).session());
        final long connection = session == null || chance.percent(10) ? first.connection : session.connection;
        final Step step = step(connection, null).resendOf(first.id);
        if (chance.percent(25)) {
            final int position = CommandBytes.INSTRUMENT_AT + chance.below(first.bytes.length - 32);
            step.flips(position, 1 << chance.below(8));
        } else if (chance.percent(5)) {
            step.flips(chance.below(CommandBytes.NUMBER_AT), 1 << chance.below(8));
        }
        return step;
    }

    private Step garbage() {
        final CommandBytes noise = new CommandBytes(new byte[CommandBytes.HEADER_END + chance.below(100)]);
        chance.fill(noise.array());
        return step(chance.below(9), noise).length(chance.below(noise.length() + 1));
    }

    private void malform(final Step step) {
        final int length = Math.max(1, step.bytes.length);
        switch (chance.below(7)) {
            case 0 -> step.length(chance.below(length));
            case 1 -> step.flips(chance.oneOf(0, 2), 64).length(chance.oneOf(length + 1, 1023, 1024, 1025, 1032));
            case 6 -> step.length(chance.oneOf(length + 1, length + 8, length - 1, 1023, 1024, 1025, 1032));
            case 2 -> step.flips(chance.below(8), 1 << chance.below(8));
            case 3 -> step.flips(chance.oneOf(2, 4, 6, CommandBytes.PARTITION_AT), 1 << chance.below(4));
            case 4 -> step.flips(chance.below(length), 1 + chance.below(255), chance.below(length),
                1 + chance.below(255));
            default -> step.flips(chance.oneOf(80, 81, 82, 83, 52, 96, 48, 60, 56), 1 + chance.below(255));
        }
    }
}
