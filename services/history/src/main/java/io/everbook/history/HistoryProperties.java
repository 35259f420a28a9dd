package io.everbook.history;

import io.everbook.client.ClientConfig;
import io.everbook.client.Credentials;
import io.everbook.client.connection.Mtu;
import io.everbook.engine.EngineConfig;
import io.everbook.site.access.SavedText;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a history writer's properties file. An empty value counts as absent. */
final class HistoryProperties {
    private static final Pattern CREDENTIALS = Pattern.compile("(\\d{1,9}):(" + Credentials.KEY + ".*)");

    private final Map<String, String> unread = new TreeMap<>();

    private HistoryProperties(final Properties properties) {
        properties.stringPropertyNames().forEach(key -> unread.put(key, properties.getProperty(key)));
        unread.values().removeIf(String::isEmpty);
    }

    static HistoryConfig load(final Path file) {
        return new HistoryProperties(SavedText.properties("the configuration", file)).read();
    }

    private HistoryConfig read() {
        final HistoryConfig config = new HistoryConfig().database(HistoryDatabase.of(unread))
            .directory(Path.of(required("history.dir"))).sites(sites())
            .engine(EngineConfig.ofCanonical(all("engine.").entrySet().stream()
                .map(setting -> setting.getKey() + '=' + setting.getValue()).collect(Collectors.joining("\n"))));
        optional("history.acceptGap").ifPresent(text -> {
            HistoryConfig.require(
                text.matches("(?i)true|false"), "history.acceptGap must be true or false, but is '" + text + "'");
            config.acceptGap(Boolean.parseBoolean(text));
        });
        all("symbol.").forEach((id, name) -> config.symbol(number("symbol." + id, id), name));
        HistoryConfig.require(unread.isEmpty(), "the configuration has unknown keys: " + unread.keySet());
        return config;
    }

    private ClientConfig sites() {
        final Path file = Path.of(required("history.credentialsFile"));
        final Matcher key = CREDENTIALS.matcher(SavedText.secret("history.credentialsFile", file));
        HistoryConfig.require(key.matches(), file + " does not contain an Ed25519 key as written by './everbook key'");
        final ClientConfig client = new ClientConfig().members(required("cluster.members"))
            .localAddress(required("history.host")).participant(Integer.parseInt(key.group(1))).secret(key.group(2));
        optional("cluster.standbys").ifPresent(client::standbys);
        optional("history.mtu").ifPresent(text -> client.mtu(Mtu.checked("history.mtu", number("history.mtu", text))));
        return client;
    }

    private Map<String, String> all(final String prefix) {
        return List.copyOf(unread.keySet()).stream().filter(key -> key.startsWith(prefix))
            .collect(Collectors.toMap(key -> key.substring(prefix.length()), unread::remove));
    }

    private Optional<String> optional(final String key) {
        return Optional.ofNullable(unread.remove(key));
    }

    private String required(final String key) {
        HistoryConfig.require(unread.containsKey(key), key + " is required");
        return unread.remove(key);
    }

    private static int number(final String key, final String text) {
        HistoryConfig.require(text.matches("\\d{1,9}"), key + ": '" + text + "' is not an integer from 0 to 999999999");
        return Integer.parseInt(text);
    }
}
