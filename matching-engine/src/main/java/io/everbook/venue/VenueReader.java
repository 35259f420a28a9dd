package io.everbook.venue;

import io.everbook.engine.partition.Limits;
import io.everbook.engine.risk.Assets;
import io.everbook.engine.session.Role;
import io.everbook.venue.Subject.Kind;
import io.everbook.venue.VenueState.Asset;
import io.everbook.venue.VenueState.Channel;
import io.everbook.venue.VenueState.Session;
import org.agrona.BitUtil;

/** Reads the sections of a file in the order of their dependencies, and checks them against the live state. */
final class VenueReader {
    private static final int MAX_CHANNEL = 1023;

    private final Target target;
    private final boolean resumesWithdrawals;

    VenueReader(final Target target, final boolean resumesWithdrawals) {
        this.target = target;
        this.resumesWithdrawals = resumesWithdrawals;
    }

    /** Stops after a group of sections with errors, because every reference to a faulty entry would fail too. */
    void read(final VenueFile file) {
        final Fields root = new Fields(
            file.root(), "assets", "calendars", "fees", "instruments", "firms", "gateway-key", "channels", "templates");
        final FeeReader fees = new FeeReader(target);
        target.each(Kind.ASSET, root.entries("assets"), this::asset);
        target.each(Kind.CALENDAR, root.entries("calendars"), new CalendarReader(target)::read);
        target.each(root.entries("fees"), fees::schedule);
        target.throwErrors();

        final FirmReader firms = new FirmReader(target, fees);
        target.each(Kind.INSTRUMENT, root.entries("instruments"), new InstrumentReader(target, fees)::read);
        target.each(root.entries("firms"), firms::read);
        target.throwErrors();

        final KeyReader keys = new KeyReader(target, file.keys());
        firms.keys().forEach((firm, entries) -> target.each(entries, (name, key) -> keys.read(firm, name, key)));
        target.each(root.entries("channels"), this::channel);
        target.throwErrors();
        if (root.has("gateway-key")) {
            keys.readGatewayKey(root.get("gateway-key"));
        }
        raiseLimits(file.root());
    }

    private void asset(final Value key, final Value value) {
        final Fields fields = new Fields(value, "id", "decimals", "withdrawal-limit");
        final int id = target.declare(Kind.ASSET, target.idOf(Kind.ASSET, key, fields), key);
        final Asset live = target.live.assets.getOrDefault(id, Asset.UNDEFINED);
        final Value given = fields.get("decimals");
        final int decimals = given.is(Notation.NONE) ? Assets.UNDEFINED : given.integer(0, Assets.MAX_DECIMALS);
        given.expect(live.decimals() == Assets.UNDEFINED || live.decimals() == decimals,
            live.decimals() + ", because an asset's decimals cannot change");
        long limit = fields.get("withdrawal-limit", amount -> amount.is(Notation.NONE)
            ? Asset.UNDEFINED.withdrawalLimit() : amount.units(Math.max(0, decimals), 0), live.withdrawalLimit());
        if (live.withdrawalLimit() == 0 && limit != 0 && !resumesWithdrawals) {
            target.notes.add("withdrawals of " + key.text() + " stay suspended; --resume-withdrawals sets the limit");
            limit = 0;
        }
        target.wanted.assets.put(id, new Asset(decimals, limit));
    }

    private void channel(final Value key, final Value value) {
        final int id = target.declare(Kind.CHANNEL.of(key.integer(1, MAX_CHANNEL)), key).id();
        final Value given = new Fields(value, "session").get("session");
        final Session session = target.wanted.sessions.get(given.id());
        given.expect(session != null && session.roles() == Role.CUSTODY, "a declared session with the role custody");
        final Channel live = target.live.channels.get(id);
        target.wanted.channels.put(id, new Channel(given.id(), live != null && live.isSuspended()));
    }

    private void raiseLimits(final Value root) {
        final VenueState wanted = target.wanted;
        final Limits live = target.live.limits;
        wanted.limits = new Limits(live.orders(), raised(live.participants(), wanted.firms.size()),
            raised(live.sessions(), wanted.sessions.size()), live.connections(),
            raised(live.instruments(), wanted.instruments.size() + wanted.removedInstruments.size()),
            raised(live.accounts(), wanted.accounts.size()));
        root.require(wanted.limits.areValid(), "an exchange can have at most " + Limits.MOST
            + " firms, sessions and instruments each, and " + Limits.MAX_ACCOUNTS + " accounts");
        target.declare(Subject.LIMITS, root);
    }

    private static int raised(final int limit, final int needed) {
        return needed <= limit ? limit
            : Math.max(needed, Math.min(BitUtil.findNextPositivePowerOfTwo(needed), Limits.MAX_ACCOUNTS));
    }
}
