package io.everbook.gateway;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.api.internal.IpSyntax;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.upstream.UpstreamKeys;
import io.everbook.site.config.ConfigKey;
import io.everbook.site.config.ConfigValues;
import io.everbook.site.config.KeyTable;
import io.everbook.site.config.ValueType;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;

import static io.everbook.site.config.ValueType.FLAG;
import static io.everbook.site.config.ValueType.INTEGER;
import static io.everbook.site.config.ValueType.PATH;
import static io.everbook.site.config.ValueType.SECRET_FILE;
import static io.everbook.site.config.ValueType.TEXT;

/**
 * Declares the keys of a gateway's configuration file, and builds a {@link GatewayConfig} from their values. Stateless.
 *
 * @hidden
 */
@Internal
public final class GatewayProperties {
    private static final GatewayConfig DEFAULTS = new GatewayConfig();
    private static final ValueType<String[]> LIST = (key, text) -> text.split("[,;\\h]+");
    private static final ValueType<Duration> SECONDS = (key, text) -> Duration.ofSeconds(INTEGER.parse(key, text));
    private static final ValueType<InetSocketAddress> ENDPOINT = GatewayProperties::endpoint;

    private static final KeyTable KEYS = new KeyTable("Gateway");
    private static final ConfigKey<Path> DIRECTORY = KEYS.add("gateway.dir", PATH,
        "A dedicated directory on a persistent disk, for checkpoints, messages to resend and the media driver.")
        .required();
    private static final UpstreamKeys UPSTREAM = new UpstreamKeys(KEYS, "gateway");
    private static final ConfigKey<String> PARTICIPANTS = KEYS.add("gateway.participants", TEXT,
        "The [group of participants](../operate/gateways.md#groups) to serve, such as `7,100-199,5000-`.")
        .whenAbsent("All");
    private static final ConfigKey<Integer> CONNECTIONS = KEYS.add("gateway.maxConnections", INTEGER,
        "The maximum number of connections; further ones [can only"
            + " cancel](../operate/load-balancer.md#connection-limits).").byDefault(DEFAULTS.maxConnections);
    private static final ConfigKey<Integer> PER_ADDRESS = KEYS.add("gateway.maxConnectionsPerAddress", INTEGER,
        "The same limit for one IP address.").byDefault(DEFAULTS.maxConnectionsOfAddress);
    private static final ConfigKey<Duration> DRAIN_DELAY = KEYS.add("gateway.drainDelaySeconds", SECONDS,
        "How long a [draining](../operate/load-balancer.md#drain-a-gateway) gateway keeps serving while its health"
            + " check fails.").byDefault(DEFAULTS.balancer.drainDelay.toSeconds());
    private static final ConfigKey<Duration> DRAIN_TIMEOUT = KEYS.add("gateway.drainTimeoutSeconds", SECONDS,
        "How long it then waits for requests in flight.").byDefault(DEFAULTS.balancer.drainTimeout.toSeconds());
    private static final ConfigKey<Boolean> SPIN = KEYS.add("gateway.spin", FLAG,
        "Whether to [busy-spin](../operate/sizing.md#idle-strategies) on one core.").byDefault(DEFAULTS.spins);
    private static final ConfigKey<Path> CERTIFICATE = KEYS.add("tls.certificate", PATH,
        "The certificate for all ports except that of the metrics, as a PEM file.").whenAbsent("No TLS");
    private static final ConfigKey<Path> PRIVATE_KEY = KEYS.add("tls.key", PATH,
        "Its private key, as a PKCS#8 PEM file.").whenAbsent("No TLS");
    private static final ConfigKey<List<String>> MASTER_KEYS =
        KEYS.add("hmac.masterKeyFiles", GatewayProperties::masterKeys,
        "The files of the [master keys](../operate/security.md#hmac-keys), separated by commas; new keys use the"
            + " first. Gateways also need them to accept each other's [listen keys](../integrate/json.md#listen-keys).")
        .whenAbsent("No HMAC keys");
    private static final ConfigKey<String[]> PROXIES = KEYS.add("proxy.trusted", LIST,
        "The addresses or networks of [proxies](../operate/load-balancer.md) that may state a customer's address,"
            + " separated by commas.").whenAbsent("None");
    private static final ConfigKey<String> PROXY_HEADER = KEYS.add("proxy.header", TEXT,
        "The HTTP header that those proxies write: `X-Forwarded-For` or `Forwarded`.")
        .byDefault(DEFAULTS.balancer.header.text());
    private static final ConfigKey<Integer> SKIP_ENTRIES = KEYS.add("proxy.skipEntries", INTEGER,
        "The number of entries that they always append after [the customer's"
            + " address](../operate/load-balancer.md#the-customers-address).")
        .byDefault(DEFAULTS.balancer.skippedEntries);

    private static final ConfigKey<InetSocketAddress> ADMIN = KEYS.add("admin.listen", ENDPOINT,
        "The `IP:PORT` of the [administration endpoint](../integrate/customers.md).").whenAbsent("Disabled");
    private static final ConfigKey<Integer> ADMIN_SESSION = KEYS.add("admin.session", INTEGER,
        "This gateway's session with the role `ENROL`.").whenAbsent("Required with `admin.listen`");
    private static final ConfigKey<String> ADMIN_TOKENS = KEYS.add("admin.tokenFile.NAME", SECRET_FILE,
        "The file with a bearer token, which the audit trail calls `NAME`.").whenAbsent("Required with `admin.listen`");

    private static final ConfigKey<InetSocketAddress> FIX = KEYS.add("fix.listen", ENDPOINT,
        "The `IP:PORT` of the FIX acceptor.").whenAbsent("Disabled");
    private static final ConfigKey<Boolean> FIX_PROXY = KEYS.add("fix.proxyProtocol", FLAG,
        "Whether the trusted proxies send the PROXY protocol to the FIX port.")
        .byDefault(DEFAULTS.balancer.hasFixHeader);
    private static final ConfigKey<String> COMP_ID = KEYS.add("fix.compId", TEXT,
        "The gateway's CompID.").byDefault(DEFAULTS.compId);
    private static final ConfigKey<Integer> SESSIONS = KEYS.add("fix.session.NAME", INTEGER,
        "The session for the SenderCompID `NAME`, as in `fix.session.ACME=7`; numeric CompIDs remain valid.");
    private static final ConfigKey<Integer> DROP_COPIES = KEYS.add("fix.dropCopy.NAME", INTEGER,
        "The participant for the SenderCompID `NAME` of a drop copy.");
    private static final ConfigKey<Integer> RESEND_AGE = KEYS.add("fix.maxResendAgeSeconds", INTEGER,
        "The age above which a resent order is rejected as stale; 0 means no limit.")
        .byDefault(DEFAULTS.maxResendAgeSeconds);
    private static final ConfigKey<String> RESET_TIME = KEYS.add("fix.resetTime", TEXT,
        "The time of the [scheduled sequence reset](../integrate/fix.md#scheduled-reset), such as `00:00 UTC` or"
            + " `Sunday 17:00 America/New_York`.").whenAbsent("None");
    private static final ConfigKey<Boolean> MICROSECONDS = KEYS.add("fix.microseconds", FLAG,
        "Whether outgoing timestamps have microseconds, which FIX 4.4 does not define and older engines reject.")
        .byDefault(DEFAULTS.hasMicroseconds);
    private static final ConfigKey<Integer> SPOOL_MB = KEYS.add("fix.spoolMb", INTEGER,
        "The disk space for resendable messages of all sessions, at about 250 bytes each.").byDefault(DEFAULTS.spoolMb);

    private static final ConfigKey<InetSocketAddress> JSON = KEYS.add("json.listen", ENDPOINT,
        "The `IP:PORT` of the HTTP and WebSocket endpoint.").whenAbsent("Disabled");
    private static final ConfigKey<Boolean> JSON_PROXY = KEYS.add("json.proxyProtocol", FLAG,
        "Whether the trusted proxies send the PROXY protocol to the JSON port.")
        .byDefault(DEFAULTS.balancer.hasJsonHeader);
    private static final ConfigKey<Integer> WEIGHT = KEYS.add("json.weight", INTEGER,
        "The rate limit in request weight per IP address per minute; 0 means no limit.")
        .byDefault(DEFAULTS.weightLimit);
    private static final ConfigKey<Integer> KEY_WEIGHT = KEYS.add("json.keyWeight", INTEGER,
        "The same limit per API key.").whenAbsent("That of `json.weight`");
    private static final ConfigKey<Integer> ORDERS = KEYS.add("json.orders", INTEGER,
        "The rate limit in orders per session per 10 s; 0 means no limit.").byDefault(DEFAULTS.orderLimit);
    private static final ConfigKey<Boolean> PAIR_NAMES = KEYS.add("json.pairNames", FLAG,
        "Whether `/fapi` lists perpetuals under [the names of their pairs](../integrate/json-futures.md#symbols).")
        .byDefault(DEFAULTS.hasPairNames);
    private static final ConfigKey<Boolean> AUCTION_STATUSES = KEYS.add("json.auctionStatuses", FLAG,
        "Whether a symbol has [another status](../integrate/json-market-data.md#symbols-and-filters) than `TRADING`"
        + " while its orders cannot trade yet.").byDefault(DEFAULTS.hasAuctionStatuses);
    private static final ConfigKey<String[]> ORIGINS = KEYS.add("json.corsOrigins", LIST,
        "The origins of [web pages](../operate/load-balancer.md#cors) that may call the API, separated by commas, or"
            + " `*`.").whenAbsent("None");

    private static final ConfigKey<InetSocketAddress> BINARY = KEYS.add("binary.listen", ENDPOINT,
        "The `IP:PORT` of [binary order entry](../integrate/binary.md).").whenAbsent("Disabled");
    private static final ConfigKey<InetSocketAddress> FEED = KEYS.add("binary.feedListen", ENDPOINT,
        "The `IP:PORT` of the binary order-by-order feed.").whenAbsent("Disabled");
    private static final ConfigKey<Boolean> BINARY_PROXY = KEYS.add("binary.proxyProtocol", FLAG,
        "Whether the trusted proxies send the PROXY protocol to those two ports.")
        .byDefault(DEFAULTS.balancer.hasBinaryHeader);
    private static final ConfigKey<Integer> BINARY_SPOOL_MB = KEYS.add("binary.spoolMb", INTEGER,
        "The disk space for the events of all sessions that can be requested again, at about 130 bytes each.")
        .byDefault(DEFAULTS.binarySpoolMb);
    private static final ConfigKey<String> URL = KEYS.add("history.url", TEXT,
        "The JDBC URL of the [history database](../operate/history.md).").whenAbsent("No database");
    private static final ConfigKey<String> USER = KEYS.add("history.user", TEXT,
        "The database user, who needs only `SELECT`.");
    private static final ConfigKey<String> PASSWORD = KEYS.add("history.passwordFile", SECRET_FILE,
        "The file with that user's password.");
    private static final ConfigKey<Integer> THREADS = KEYS.add("history.threads", INTEGER,
        "The threads and connections for signed queries; public queries have as many more.")
        .byDefault(HistorySettings.DEFAULT_THREADS);
    private static final ConfigKey<Integer> TIMEOUT_MS = KEYS.add("history.timeoutMs", INTEGER,
        "The timeout of a query, including its wait for a thread and for the database to catch up.")
        .byDefault(HistorySettings.DEFAULT_TIMEOUT_MS);
    private static final ConfigKey<Instant> SINCE = KEYS.add("history.since", GatewayProperties::instant,
        "The time at which the published history begins, such as `2026-03-01T09:30:00Z`.");
    private static final ConfigKey<Boolean> AT_SNAPSHOT = KEYS.add("history.startAtSnapshot", FLAG,
        "Whether a new gateway [skips the records](../operate/gateways.md#checkpoints) before the newest snapshot.")
        .byDefault(false);

    private GatewayProperties() {
    }

    /** {@return all keys} */
    public static List<KeyTable> tables() {
        return List.of(KEYS);
    }

    static GatewayConfig of(final ConfigValues values) {
        values.refuseUnknownKeys(tables());
        final GatewayConfig config = new GatewayConfig()
            .directory(values.get(DIRECTORY))
            .sites(UPSTREAM.client(values))
            .engine(UPSTREAM.engine(values))
            .maxConnections(values.get(CONNECTIONS), values.get(PER_ADDRESS))
            .loadBalancer(loadBalancer(values))
            .spins(values.get(SPIN))
            .compId(values.get(COMP_ID))
            .fixMaxResendAgeSeconds(values.get(RESEND_AGE))
            .fixMicroseconds(values.get(MICROSECONDS))
            .spoolMb(values.get(SPOOL_MB))
            .binarySpoolMb(values.get(BINARY_SPOOL_MB))
            .jsonLimits(values.get(WEIGHT), values.get(ORDERS));
        UPSTREAM.symbols(values).forEach(config::symbol);
        values.find(PARTICIPANTS).ifPresent(config::participants);
        values.find(MASTER_KEYS).ifPresent(config::hmacMasterKeys);
        values.find(FIX).ifPresent(config::fix);
        values.find(RESET_TIME).ifPresent(config::fixResetTime);
        values.byName(SESSIONS).forEach(config::fixSession);
        values.byName(DROP_COPIES).forEach(config::fixDropCopy);
        values.find(JSON).ifPresent(config::json);
        values.find(BINARY).ifPresent(config::binary);
        values.find(FEED).ifPresent(config::binaryFeed);
        values.find(KEY_WEIGHT).ifPresent(config::jsonKeyWeight);
        config.jsonPairNames(values.get(PAIR_NAMES)).jsonAuctionStatuses(values.get(AUCTION_STATUSES));
        values.find(ORIGINS).ifPresent(config::corsOrigins);
        // Even an empty key asks for its feature, so that an unfilled template cannot silently disable TLS.
        if (values.mentions(KEYS, "tls.")) {
            config.tls(values.get(CERTIFICATE), values.get(PRIVATE_KEY));
        }
        if (values.mentions(KEYS, "admin.")) {
            config.admin(values.get(ADMIN), values.get(ADMIN_SESSION), values.byName(ADMIN_TOKENS));
        }
        if (values.mentions(KEYS, "history.")) {
            config.history(history(values));
        }
        return config;
    }

    private static LoadBalancerSettings loadBalancer(final ConfigValues values) {
        final LoadBalancerSettings settings = new LoadBalancerSettings()
            .proxyHeader(values.get(PROXY_HEADER), values.get(SKIP_ENTRIES))
            .fixProxyProtocol(values.get(FIX_PROXY)).jsonProxyProtocol(values.get(JSON_PROXY))
            .binaryProxyProtocol(values.get(BINARY_PROXY))
            .drainDelay(values.get(DRAIN_DELAY)).drainTimeout(values.get(DRAIN_TIMEOUT));
        values.find(PROXIES).ifPresent(settings::trustedProxies);
        settings.check();
        return settings;
    }

    private static HistorySettings history(final ConfigValues values) {
        final HistorySettings history =
            new HistorySettings(values.get(URL)).threads(values.get(THREADS)).timeoutMs(values.get(TIMEOUT_MS));
        values.find(USER).ifPresent(history::user);
        values.find(PASSWORD).ifPresent(history::password);
        values.find(SINCE).ifPresent(history::since);
        return history.startAtSnapshot(values.get(AT_SNAPSHOT));
    }

    private static List<String> masterKeys(final String key, final String files) {
        return Stream.of(files.split(",")).map(file -> MasterKey.read(key, Path.of(file.strip())).text()).toList();
    }

    private static Instant instant(final String key, final String text) {
        try {
            return Instant.parse(text.contains("T") ? text : text + "T00:00:00Z");
        } catch (final DateTimeParseException ex) {
            throw new EverbookException(key + "=" + text + " is not a time such as 2026-03-01T09:30:00Z", ex);
        }
    }

    private static InetSocketAddress endpoint(final String key, final String text) {
        final Matcher endpoint = IpSyntax.ENDPOINT.matcher(text);
        GatewayConfig.require(endpoint.matches() && Integer.parseInt(endpoint.group("port")) <= IpSyntax.MAX_PORT,
            key + "=" + text + " is not a valid IP address and port, such as 0.0.0.0:9880 or [::1]:9880");
        return new InetSocketAddress(endpoint.group("host"), Integer.parseInt(endpoint.group("port")));
    }
}
