package io.everbook.gateway.admin;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.everbook.api.Command;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.api.RevokeKey;
import io.everbook.engine.CustomerView;
import io.everbook.engine.VenueView;
import io.everbook.engine.access.KeyCommandParser;
import io.everbook.engine.access.Keys;
import io.everbook.engine.gate.Enrolment;
import io.everbook.engine.session.Role;
import io.everbook.gateway.keys.HmacSecrets;
import io.everbook.gateway.keys.ListenToken;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.upstream.RequestCallback;
import io.everbook.protocol.DefineKeyDecoder;
import io.everbook.protocol.Reason;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Handles authenticated requests. Each change is one command, whose rules the engine enforces (ENR-1). A repeat is
 * submitted too: its record proves that the response is current, and shows in the audit trail who received a secret.
 * It is used only by the gateway's thread.
 */
final class CustomerApi {
    private static final Pattern KEY = Pattern.compile("(PUT|DELETE) /admin/v1/customers/([^/?]+)/keys/([^/?]+)");
    private static final Pattern CUSTOMER = Pattern.compile("GET /admin/v1/customers/([^/?]+)");
    private static final Pattern MASTER =
        Pattern.compile("GET /admin/v1/masterKeys/([0-9a-f]{8})(?:\\?after=(\\d{1,9}))?");
    private static final int KEYS_PER_PAGE = 1_000;
    private static final long VALID_MS = 30_000;

    private final GatewayContext gateway;
    private final HmacSecrets secrets;
    private final int session;

    CustomerApi(final GatewayContext gateway, final HmacSecrets secrets, final int session) {
        this.gateway = gateway;
        this.secrets = secrets;
        this.session = session;
    }

    /** The route is the HTTP method, a space and the URI. */
    CompletableFuture<Reply> handle(final String tokenName, final String route, final String body) {
        final Matcher key = KEY.matcher(route);
        if (!key.matches()) {
            return CompletableFuture.completedFuture(new Reply(Reply.OK, query(route)));
        }
        final int customer = customerId(key.group(2));
        final String name = key.group(3).replace("%40", "@");
        AdminError.INVALID.unless(name.length() <= DefineKeyDecoder.nameLength() && KeyCommandParser.isName(name),
            "the key's name is '" + Memo.printable(name) + "'; expected up to " + DefineKeyDecoder.nameLength()
            + " letters, digits and . _ @ -, starting with a letter or digit, and not 'auth'");
        if ("DELETE".equals(key.group(1))) {
            return submit(tokenName, new RevokeKey().participant(customer).name(name),
                reason -> onRevoked(customer, reason));
        }
        final KeyTerms terms = new KeyTerms(body);
        return submit(tokenName, terms.command(customer, name, secrets.current()),
            reason -> onDefined(customer, name, terms, reason));
    }

    private static int customerId(final String text) {
        AdminError.INVALID.unless(text.matches("[1-9]\\d{0,8}") && Integer.parseInt(text) >= Enrolment.FIRST_CUSTOMER,
            "the customer id is '" + Memo.printable(text) + "'; expected an integer from " + Enrolment.FIRST_CUSTOMER
            + " to " + Enrolment.LAST_CUSTOMER);
        return Integer.parseInt(text);
    }

    private JsonObject query(final String route) {
        final Matcher customer = CUSTOMER.matcher(route);
        final Matcher master = MASTER.matcher(route);
        if (customer.matches()) {
            final List<ParticipantKey> keys = customers().keys(customerId(customer.group(1)));
            AdminError.NOT_FOUND.unless(keys != null, "there is no customer " + customer.group(1));
            return list(keys.stream());
        }
        AdminError.NOT_FOUND.unless(master.matches(), "unknown request: " + Memo.printable(route));
        final int after = master.group(2) == null ? 0 : Integer.parseInt(master.group(2));
        final JsonObject page = list(IntStream.rangeClosed(after + 1, after + KEYS_PER_PAGE)
            .mapToObj(customers()::key).filter(key -> key != null && master.group(1).equals(MasterKey.idOf(key))));
        page.addProperty("next", after + KEYS_PER_PAGE < customers().lastKeyId() ? after + KEYS_PER_PAGE : null);
        return page;
    }

    private CompletableFuture<Reply> submit(
        final String tokenName, final Command<?> command, final Function<Reason, Reply> outcome) {
        // An embedded gateway can log on any session, and a SYSTEM session would not be confined to customers.
        final VenueView.SessionTerms terms = gateway.exchange().view().session(session);
        AdminError.UNAVAILABLE.unless(terms != null && terms.roles() == Role.ENROL,
            "admin.session=" + session + " must be a session with the role ENROL");
        final CompletableFuture<Reply> reply = new CompletableFuture<>();
        final long deadlineNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + VALID_MS);
        final Memo memo = new Memo().add(Memo.TEXT, "token " + tokenName);
        gateway.correlator().submit(session, command, memo, () -> true, new RequestCallback() {
            @Override
            public Verdict check(final Iterable<RequestCallback> inFlight) {
                gateway.correlator().setDeadline(command, deadlineNs);
                return Verdict.SEND;
            }

            @Override
            public void onDecided(final Decision decision) {
                reply.complete(outcome.apply(decision.result().reason()));
            }

            @Override
            public void onFailed(final String reason, final boolean isInDoubt) {
                reply.complete((isInDoubt ? AdminError.IN_DOUBT : AdminError.UNAVAILABLE).reply(reason));
            }
        });
        return reply;
    }

    private Reply onDefined(final int customer, final String name, final KeyTerms terms, final Reason reason) {
        if (reason != Reason.NONE && reason != Reason.ALREADY_DEFINED) {
            return rejection(customer, reason);
        }
        final ParticipantKey key = gateway.exchange().view().key(customer, name);
        if (key == null || !terms.describe(key)) {
            return AdminError.CONFLICT.reply(key == null ? "another key has this public key"
                : "the key " + name + " exists with other terms; revoke it, or choose another name");
        }
        final String secret = secrets.secret(key);
        if (secret == null && KeyCommandParser.isHmac(key)) {
            return AdminError.CONFLICT.reply("the key " + name + " exists, but its master key " + MasterKey.idOf(key)
                + " is not in this gateway's hmac.masterKeyFiles");
        }
        final JsonObject body = encode(key);
        body.addProperty("apiKeyWithToken",
            secret == null ? null : body.get("apiKey").getAsString() + '.' + ListenToken.ofSecret(secret));
        body.addProperty("secret", secret);
        return new Reply(reason == Reason.NONE ? Reply.CREATED : Reply.OK, body);
    }

    private Reply onRevoked(final int customer, final Reason reason) {
        final JsonObject body = new JsonObject();
        body.addProperty("existed", reason == Reason.NONE);
        return reason == Reason.NONE || reason == Reason.UNKNOWN_KEY ? new Reply(Reply.OK, body)
            : rejection(customer, reason);
    }

    private Reply rejection(final int customer, final Reason reason) {
        return switch (reason) {
            case NOT_AUTHORISED -> AdminError.FORBIDDEN.reply(
                "the id " + customer + " belongs to a participant, account or session that is not a retail customer");
            case UNKNOWN_PARTICIPANT -> AdminError.NOT_FOUND.reply("there is no customer " + customer);
            case TOO_MANY -> customers().keys(customer) != null
                ? AdminError.TOO_MANY_KEYS.reply("the customer has " + Keys.PER_PARTICIPANT + " keys; revoke one")
                : AdminError.NO_CAPACITY.reply("the limit of participants, accounts or sessions is reached; raise it"
                    + " with 'everbook limits'");
            default -> AdminError.UNAVAILABLE.reply("the exchange rejected the command with " + reason);
        };
    }

    private CustomerView customers() {
        return gateway.exchange().view().customers();
    }

    private static JsonObject list(final Stream<ParticipantKey> keys) {
        final JsonArray rows = new JsonArray();
        keys.map(CustomerApi::encode).forEach(rows::add);
        final JsonObject body = new JsonObject();
        body.add("keys", rows);
        return body;
    }

    private static JsonObject encode(final ParticipantKey key) {
        final JsonObject body = new JsonObject();
        body.addProperty("customer", key.participant());
        body.addProperty("name", key.name());
        body.addProperty("apiKey", key.participant() + "." + key.name());
        body.addProperty("readOnly", !key.has(KeyRight.TRADER));
        body.addProperty("networks", key.networks());
        body.addProperty("expireTime", TimeUnit.NANOSECONDS.toMillis(key.expireTimeNs()));
        body.addProperty("masterKey", MasterKey.idOf(key));
        return body;
    }
}
