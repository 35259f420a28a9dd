package io.everbook.gateway.upstream;

import io.everbook.api.EverbookException;
import io.everbook.client.ClientConfig;
import io.everbook.client.Credentials;
import io.everbook.client.connection.Mtu;
import io.everbook.engine.EngineConfig;
import io.everbook.site.access.SavedText;
import io.everbook.site.config.ConfigKey;
import io.everbook.site.config.ConfigValues;
import io.everbook.site.config.KeyTable;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static io.everbook.site.config.ValueType.MTU;
import static io.everbook.site.config.ValueType.PATH;
import static io.everbook.site.config.ValueType.TEXT;

/** The configuration keys with which both a gateway and a history writer connect to the sites and run their engine. */
public final class UpstreamKeys {
    private static final Pattern CREDENTIALS = Pattern.compile("(\\d{1,9}):(" + Credentials.KEY + ".*)");

    private final ConfigKey<String> host;
    private final ConfigKey<Path> credentialsFile;
    private final ConfigKey<Integer> mtu;
    private final ConfigKey<String> members;
    private final ConfigKey<String> standbys;
    private final ConfigKey<String> symbols;
    private final ConfigKey<String> engine;

    /** Declares the keys in a table. The service's own keys start with its name, as in {@code gateway.host}. */
    public UpstreamKeys(final KeyTable table, final String service) {
        host = table.add(service + ".host", TEXT,
            "The IP address or name of this host; behind NAT, its private address.").required();
        credentialsFile = table.add(service + ".credentialsFile", PATH,
            "The file with the key that this process presents to the sites.").required();
        mtu = table.add(service + ".mtu", MTU,
            "The [longest UDP payload](../operate/sizing.md#mtu) sent to the sites, from 1,200 to 8,192 bytes.")
            .byDefault(Mtu.DEFAULT);
        members = table.add("cluster.members", TEXT, "The members, as in the sites' configuration.").required();
        standbys = table.add("cluster.standbys", TEXT, "The standbys, as in the sites' configuration.");
        symbols = table.add("symbol.ID", TEXT,
            "Overrides the symbol of an instrument, such as `BTC/USDT`, or `AAPL/USD,4,0` with the decimal places of"
                + " prices and quantities. Use the same settings in all gateways and history writers.")
            .whenAbsent("The symbol in the log");
        engine = table.add("engine.NAME", TEXT,
            "The sites' [engine settings](#engine). Limits apply only with sites of release e0f4ec1, which do not send"
                + " theirs.").namesSetting();
    }

    /** Returns the configuration of the connection to the sites, which is not yet concluded. */
    public ClientConfig client(final ConfigValues values) {
        final Path file = values.get(credentialsFile);
        final Matcher key = CREDENTIALS.matcher(SavedText.secret(credentialsFile.name(), file));
        if (!key.matches()) {
            throw new EverbookException(credentialsFile.name() + " " + file
                + " does not contain an Ed25519 key as written by 'everbook key'");
        }
        final ClientConfig client = new ClientConfig().members(values.get(members)).localAddress(values.get(host))
            .participant(Integer.parseInt(key.group(1))).secret(key.group(2)).mtu(values.get(mtu));
        values.find(standbys).ifPresent(client::standbys);
        return client;
    }

    /** Returns the symbols by instrument. */
    public Map<Integer, String> symbols(final ConfigValues values) {
        return values.byId(symbols);
    }

    /** Returns the settings of the service's copy of the engine. */
    public EngineConfig engine(final ConfigValues values) {
        return EngineConfig.ofCanonical(values.byName(engine).entrySet().stream()
            .map(setting -> setting.getKey() + '=' + setting.getValue()).collect(Collectors.joining("\n")));
    }
}
