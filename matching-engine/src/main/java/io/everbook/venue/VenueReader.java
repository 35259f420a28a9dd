package io.everbook.venue;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.engine.directory.Names;
import io.everbook.engine.extension.store.ExtensionStates;
import io.everbook.engine.risk.Assets;
import io.everbook.engine.session.Role;
import io.everbook.engine.state.Limits;
import io.everbook.venue.Subject.Kind;
import io.everbook.venue.VenueState.Asset;
import io.everbook.venue.VenueState.Channel;
import io.everbook.venue.VenueState.Session;
import org.agrona.BitUtil;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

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
        final Fields root = new Fields(file.root(),
            "assets", "calendars", "fees", "instruments", "firms", "gateway-key", "channels", "templates", "limits");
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
        if (root.has("limits")) {
            KeyedSettings.read(
                target, Subject.LIMITS, new Fields(root.get("limits"), KeyedSettings.names(Kind.LIMITS)));
        }
        raiseLimits(file.root());
        checkFixedLimits(file.root());
        fees.reportUnused();
        reportUnusedDefinitions();
        if (root.has("templates")) {
            reportUnusedTemplates(file.root(), root.get("templates"));
        }
    }

    private void reportUnusedDefinitions() {
        final Set<Subject> used = new HashSet<>();
        target.wanted.instruments.values().forEach(listing -> used.addAll(List.of(Kind.CALENDAR.of(listing.calendar()),
            Kind.ASSET.of(listing.rules().baseAsset()), Kind.ASSET.of(listing.rules().quoteAsset()))));
        target.declared.keySet().stream().filter(subject -> !used.contains(subject))
            .filter(subject -> subject.kind() == Kind.ASSET || subject.kind() == Kind.CALENDAR).sorted()
            .forEach(subject -> target.notes.add(
                target.declared.get(subject).remark("no instrument uses " + target.wanted.title(subject))));
    }

    /** A template is used if the rest of the file has an alias of it, or of a part of it. */
    private void reportUnusedTemplates(final Value root, final Value templates) {
        final Set<Object> used = new HashSet<>();
        root.mapping().stream().filter(section -> !section.key().is("templates"))
            .forEach(section -> used.addAll(section.value().nodes()));
        templates.parts().stream().filter(template -> template.nodes().stream().noneMatch(used::contains))
            .forEach(template -> target.notes.add(template.remark("nothing uses this template")));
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

    /** No command raises these limits, and the engine would reach them only in the middle of an apply. */
    private void checkFixedLimits(final Value root) {
        final VenueState wanted = target.wanted;
        requireAtMost(root, "named assets", Names.MAX_ASSETS,
            wanted.names.keySet().stream().filter(subject -> subject.kind() == Kind.ASSET).count());
        requireAtMost(root, "active extensions", ExtensionStates.MAX, wanted.activeExtensions.size());
        wanted.extensions.forEach((id, extension) -> requireAtMost(root,
            "instruments with the section '" + extension.key() + "', including those that this file removes",
            ExtensionHost.MAX_INSTRUMENTS,
            wanted.sections.values().stream().filter(section -> section.extension() == id).count()));
    }

    private static void requireAtMost(final Value root, final String what, final int max, final long needed) {
        root.require(needed <= max, "an exchange can have at most " + max + " " + what + ", but would have " + needed);
    }

    private static int raised(final int limit, final int needed) {
        return needed <= limit ? limit
            : Math.max(needed, Math.min(BitUtil.findNextPositivePowerOfTwo(needed), Limits.MAX_ACCOUNTS));
    }
}
