package io.everbook.venue;

import io.everbook.api.Quota;
import io.everbook.engine.session.DecidedWindow;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Throttle;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.venue.Subject.Kind;
import io.everbook.venue.VenueState.Account;
import io.everbook.venue.VenueState.Rates;
import io.everbook.venue.VenueState.Session;
import io.everbook.venue.VenueState.SessionSettings;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Reads the section {@code firms}, with accounts and sessions. */
final class FirmReader {
    private final Target target;
    private final FeeReader fees;
    private final Map<Integer, List<Value.Entry>> keys = new LinkedHashMap<>();

    FirmReader(final Target target, final FeeReader fees) {
        this.target = target;
        this.fees = fees;
    }

    /** Returns the keys by firm. They are read last, because a gateway's key can name the sessions of any firm. */
    Map<Integer, List<Value.Entry>> keys() {
        return keys;
    }

    void read(final Value key, final Value value) {
        key.expect(key.isId(), "the firm's number, as in '7: {name: Acme}'");
        final Fields fields = new Fields(value, "name", "fees", "quota", "accounts", "sessions", "keys");
        final int firm = declare(Kind.FIRM, key, fields);
        target.wanted.firms.put(firm,
            fields.get("quota", given -> quota(firm, given), target.live.firms.getOrDefault(firm, Quota.NONE)));
        final Rates rates = fields.get("fees", fees::rates, null);
        final int errors = target.errorCount();
        final Set<Integer> accounts = new HashSet<>();
        target.each(fields.entries("accounts"), (id, account) -> accounts.add(account(firm, rates, id, account)));
        if (target.errorCount() == errors) {
            target.each(fields.entries("sessions"), (id, session) -> session(firm, accounts, id, session));
        }
        if (rates != null && accounts.isEmpty()) {
            target.notes.add(fields.get("fees").remark("nothing uses these fees, because the firm lists no account"));
        }
        keys.put(firm, fields.entries("keys"));
    }

    private int declare(final Kind kind, final Value key, final Fields fields) {
        final Subject subject = target.declare(kind.of(key.id()), key);
        if (fields.has("name")) {
            target.name(subject, fields.get("name"));
        }
        return subject.id();
    }

    private Quota quota(final int firm, final Value value) {
        value.require(firm != Operator.PARTICIPANT, "firm 1 is the operator, which cannot have a quota");
        if (value.is(Notation.NONE)) {
            return Quota.NONE;
        }
        final Fields fields = new Fields(value, "connections", "messages", "queries");
        final Quota quota = new Quota(fields.get("connections", Value::count, 0),
            fields.get("messages", Value::count, 0), fields.get("queries", Value::count, 0));
        if (!target.live.hasKeys) {
            target.notes.add("quotas are skipped, because this exchange has no remote clients");
            return Quota.NONE;
        }
        return quota;
    }

    private int account(final int firm, final Rates ofFirm, final Value key, final Value value) {
        final Fields fields =
            new Fields(value, KeyedSettings.names(Kind.ACCOUNT, "name", "trade-group", "fees", "instrument-fees"));
        final int id = declare(Kind.ACCOUNT, key, fields);
        final Account live = target.live.accounts.get(id);
        final int group = fields.get("trade-group", Value::count, live == null ? 0 : live.tradeGroup());
        if (live != null) {
            Target.requireUnchanged(value, "the account's firm", live.firm(), firm);
            Target.requireUnchanged(fields.at("trade-group"), "the trade group", live.tradeGroup(), group);
        }
        target.wanted.accounts.put(id, new Account(firm, group));
        KeyedSettings.read(target, Kind.ACCOUNT.of(id), fields);
        fees.set(id, 0, fields.get("fees", fees::rates, ofFirm));
        for (final Value.Entry entry : fields.entries("instrument-fees")) {
            fees.set(id, target.resolve(Kind.INSTRUMENT, entry.key()), fees.rates(entry.value()));
        }
        return id;
    }

    /** A setting that is left out keeps its value, because the firm's own RISK session may have set it. */
    private void session(final int firm, final Set<Integer> accounts, final Value key, final Value value) {
        final Fields fields = new Fields(
            value, "roles", "window", "account", "self-trade-prevention", "cancel-on-disconnect", "throttle");
        final int id = declare(Kind.SESSION, key, fields);
        final Session live = target.live.sessions.getOrDefault(
            id, new Session(firm, Role.TRADER, Session.DEFAULT_WINDOW, SessionSettings.NONE));
        final int roles = fields.get("roles", given -> given.bits(Notation.ROLES), live.roles());
        fields.at("roles").require(roles != 0, "a session needs at least one role");
        fields.at("roles").require(roles == Role.CUSTODY || (roles & Role.CUSTODY) == 0,
            "the role custody excludes all other roles");
        fields.at("roles").require(roles == Role.ENROL || (roles & Role.ENROL) == 0,
            "the role enrol excludes all other roles");
        fields.at("roles").require(roles == Role.PRICES || (roles & Role.PRICES) == 0,
            "the role prices excludes all other roles");
        final int window = fields.get("window", Value::count, live.window());
        fields.at("window").expect(DecidedWindow.isSize(window), "a power of two from 1 to 4096");
        if (target.live.sessions.containsKey(id)) {
            Target.requireUnchanged(value, "the session's firm", live.firm(), firm);
            Target.requireUnchanged(fields.at("roles"), "the roles",
                Notation.words(live.roles(), Notation.ROLES), Notation.words(roles, Notation.ROLES));
            Target.requireUnchanged(fields.at("window"), "the window", live.window(), window);
        }
        int account = live.settings().account();
        if (fields.has("account")) {
            account = ownAccount(firm, fields.get("account"));
        } else if (account == 0 && (roles & Role.TRADER) != 0 && !accounts.isEmpty()) {
            value.require(accounts.contains(id) || accounts.size() == 1,
                "the firm has several accounts; set 'account' to the session's default account, or to none");
            account = accounts.contains(id) ? id : accounts.iterator().next();
        }
        target.wanted.sessions.put(id, new Session(firm, roles, window, settings(fields, account, live.settings())));
    }

    private int ownAccount(final int firm, final Value value) {
        if (value.is(Notation.NONE)) {
            return 0;
        }
        final int id = target.find(Kind.ACCOUNT, value);
        final Account account = target.wanted.accounts.get(id);
        value.expect(account != null && account.firm() == firm, "an account of firm " + firm);
        return id;
    }

    private static SessionSettings settings(final Fields fields, final int account, final SessionSettings live) {
        final DisconnectPolicy policy = fields.get("cancel-on-disconnect", FirmReader::policy, live.onDisconnect());
        final long graceNs = policy != DisconnectPolicy.CANCEL_AFTER_GRACE ? 0
            : fields.get("cancel-on-disconnect", given -> given.durationNs(0), live.graceNs());
        int throttle = live.throttle();
        long throttleNs = live.throttleNs();
        if (fields.at("throttle").is(Notation.NONE)) {
            throttle = 0;
            throttleNs = 0;
        } else if (fields.has("throttle")) {
            final Fields given = new Fields(fields.get("throttle"), "orders", "per");
            throttle = given.get("orders").integer(1, Throttle.MAX_LIMIT);
            throttleNs = given.get("per").durationNs(1);
        }
        return new SessionSettings(account,
            fields.get("self-trade-prevention", given -> given.choice(SelfTradePrevention.values()), live.selfTrade()),
            policy, graceNs, throttle, throttleNs);
    }

    private static DisconnectPolicy policy(final Value value) {
        return switch (value.text().toLowerCase(Locale.ROOT)) {
            case "yes", "true", "on" -> DisconnectPolicy.CANCEL;
            case "no", "false", "off" -> DisconnectPolicy.KEEP;
            default -> {
                value.expect(value.text().matches("\\d.*\\D"), "yes, no or a grace period such as 5s");
                yield DisconnectPolicy.CANCEL_AFTER_GRACE;
            }
        };
    }
}
