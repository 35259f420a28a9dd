package io.everbook.gateway;

import io.everbook.api.internal.IpSyntax;
import io.everbook.client.ClientConfig;
import io.everbook.client.Credentials;
import io.everbook.client.connection.Mtu;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.site.access.SavedText;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a gateway's properties file.
 */
final class GatewayProperties {
    private static final Pattern CREDENTIALS = Pattern.compile("(\\d{1,9}):(" + Credentials.KEY + ".*)");

    private final GatewayConfig config = new GatewayConfig();
    private final Map<String, String> unread = new TreeMap<>();

    private GatewayProperties(final Properties properties) {
        properties.stringPropertyNames().forEach(key -> unread.put(key, properties.getProperty(key)));
    }

    static GatewayConfig load(final Path file) {
        return new GatewayProperties(SavedText.properties("the configuration", file)).read();
    }

    private GatewayConfig read() {
        config.directory(Path.of(required("gateway.dir"))).sites(sites()).engine(engine())
            .maxConnections(number("gateway.maxConnections", config.maxConnections),
                number("gateway.maxConnectionsPerAddress", config.maxConnectionsOfAddress))
            .spoolMb(number("fix.spoolMb", config.spoolMb))
            .jsonLimits(number("json.weight", config.weightLimit), number("json.orders", config.orderLimit));
        optional("fix.listen", text -> config.fix(endpoint("fix.listen", text)));
        optional("json.listen", text -> config.json(endpoint("json.listen", text)));
        optional("json.keyWeight", text -> config.jsonKeyWeight(parse("json.keyWeight", text)));
        optional("json.corsOrigins", text -> config.corsOrigins(list(text)));
        config.loadBalancer(loadBalancer());
        optional("fix.compId", config::compId);
        optional("fix.microseconds", text -> config.fixMicroseconds(flag("fix.microseconds", text)));
        config.fixMaxResendAgeSeconds(number("fix.maxResendAgeSeconds", config.maxResendAgeSeconds));
        all("fix.session.").forEach((name, id) -> config.fixSession(name, parse("fix.session." + name, id)));
        all("fix.dropCopy.").forEach((name, id) -> config.fixDropCopy(name, parse("fix.dropCopy." + name, id)));
        optional("gateway.spin", text -> config.spins(flag("gateway.spin", text)));
        if (unread.containsKey("tls.certificate") || unread.containsKey("tls.key")) {
            config.tls(Path.of(required("tls.certificate")), Path.of(required("tls.key")));
        }
        optional("hmac.masterKeyFiles", files -> config.hmacMasterKeys(Stream.of(files.split(","))
            .map(file -> MasterKey.read("hmac.masterKeyFiles", Path.of(file.strip())).text()).toList()));
        if (unread.keySet().stream().anyMatch(key -> key.startsWith("history."))) {
            config.history(history());
        }
        if (unread.keySet().stream().anyMatch(key -> key.startsWith("admin."))) {
            admin();
        }
        all("symbol.").forEach((id, name) -> config.symbol(parse("symbol." + id, id), name));
        GatewayConfig.require(unread.isEmpty(), "the configuration has unknown keys: " + unread.keySet());
        return config;
    }

    private ClientConfig sites() {
        final Path file = Path.of(required("gateway.credentialsFile"));
        final Matcher key = CREDENTIALS.matcher(SavedText.secret("gateway.credentialsFile", file));
        GatewayConfig.require(key.matches(), file + " does not contain an Ed25519 key as written by './everbook key'");
        final ClientConfig client = new ClientConfig().members(required("cluster.members"))
            .localAddress(required("gateway.host")).participant(Integer.parseInt(key.group(1))).secret(key.group(2));
        optional("cluster.standbys", client::standbys);
        return client.mtu(Mtu.checked("gateway.mtu", number("gateway.mtu", Mtu.DEFAULT)));
    }

    private LoadBalancerSettings loadBalancer() {
        final LoadBalancerSettings settings = new LoadBalancerSettings();
        optional("proxy.trusted", text -> settings.trustedProxies(list(text)));
        optional("fix.proxyProtocol", text -> settings.fixProxyProtocol(flag("fix.proxyProtocol", text)));
        optional("json.proxyProtocol", text -> settings.jsonProxyProtocol(flag("json.proxyProtocol", text)));
        optional("gateway.drainDelaySeconds",
            text -> settings.drainDelay(Duration.ofSeconds(parse("gateway.drainDelaySeconds", text))));
        optional("gateway.drainTimeoutSeconds",
            text -> settings.drainTimeout(Duration.ofSeconds(parse("gateway.drainTimeoutSeconds", text))));
        settings.check();
        return settings;
    }

    private static String[] list(final String text) {
        return text.split("[,;\\h]+");
    }

    private HistorySettings history() {
        final HistorySettings history = new HistorySettings(required("history.url"));
        optional("history.user", history::user);
        optional("history.passwordFile",
            file -> history.password(SavedText.secret("history.passwordFile", Path.of(file))));
        optional("history.threads", text -> history.threads(parse("history.threads", text)));
        optional("history.timeoutMs", text -> history.timeoutMs(parse("history.timeoutMs", text)));
        optional("history.since", text -> {
            try {
                history.since(Instant.parse(text.contains("T") ? text : text + "T00:00:00Z"));
            } catch (final DateTimeParseException ex) {
                GatewayConfig.require(false, "history.since=" + text + " is not a time such as 2026-03-01T09:30:00Z");
            }
        });
        return history;
    }

    private void admin() {
        final Map<String, String> tokens = all("admin.tokenFile.");
        tokens.replaceAll((name, file) -> SavedText.secret("admin.tokenFile." + name, Path.of(file)));
        config.admin(endpoint("admin.listen", required("admin.listen")),
            parse("admin.session", required("admin.session")), tokens);
    }

    private EngineConfig engine() {
        return EngineConfig.ofCanonical(all("engine.").entrySet().stream()
            .map(setting -> setting.getKey() + '=' + setting.getValue()).collect(Collectors.joining("\n")));
    }

    private static InetSocketAddress endpoint(final String key, final String text) {
        final Matcher endpoint = IpSyntax.ENDPOINT.matcher(text);
        GatewayConfig.require(endpoint.matches() && Integer.parseInt(endpoint.group("port")) <= IpSyntax.MAX_PORT,
            key + "=" + text + " is not a valid IP address and port, such as 0.0.0.0:9880 or [::1]:9880");
        return new InetSocketAddress(endpoint.group("host"), Integer.parseInt(endpoint.group("port")));
    }

    /** Returns the properties that have a prefix, keyed by the rest of their names. */
    private Map<String, String> all(final String prefix) {
        final Map<String, String> found = new TreeMap<>();
        List.copyOf(unread.keySet()).stream().filter(key -> key.startsWith(prefix))
            .forEach(key -> found.put(key.substring(prefix.length()), unread.remove(key)));
        return found;
    }

    private String required(final String key) {
        GatewayConfig.require(!unread.getOrDefault(key, "").isEmpty(), key + " is required");
        return unread.remove(key);
    }

    private void optional(final String key, final Consumer<String> setter) {
        Optional.ofNullable(unread.remove(key)).filter(text -> !text.isEmpty()).ifPresent(setter);
    }

    private int number(final String key, final int otherwise) {
        return unread.containsKey(key) ? parse(key, unread.remove(key)) : otherwise;
    }

    private static boolean flag(final String key, final String text) {
        GatewayConfig.require(text.matches("(?i)true|false"), key + " must be true or false, but is '" + text + "'");
        return Boolean.parseBoolean(text);
    }

    private static int parse(final String key, final String text) {
        GatewayConfig.require(text.matches("\\d{1,9}"), key + ": '" + text + "' is not an integer from 0 to 999999999");
        return Integer.parseInt(text);
    }
}
