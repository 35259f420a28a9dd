package io.everbook.gateway;

import io.everbook.api.EverbookException;
import io.everbook.api.FatalErrorHandler;
import io.everbook.api.ParticipantKey;
import io.everbook.client.ClientConfig;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.fix.FixSettings;
import io.everbook.gateway.state.SymbolName;
import io.everbook.logging.Log;
import io.everbook.site.access.Proofs;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The settings of a {@link Gateway}. Not thread safe, and not to be changed once that is launched.
 */
public final class GatewayConfig {
    private static final Pattern COMP_ID = Pattern.compile("[A-Za-z0-9._-]{1,32}");

    final Map<Integer, SymbolName> symbols = new TreeMap<>();
    final List<ParticipantKey> keys = new ArrayList<>();
    final Map<String, Integer> sessionNames = new TreeMap<>();
    final Map<String, Integer> dropCopyNames = new TreeMap<>();
    Path directory;
    InetSocketAddress fix;
    InetSocketAddress json;
    ClientConfig sites;
    EngineConfig engine = EngineConfig.defaults();
    String compId = "EVERBOOK";
    int maxResendAgeSeconds = 60;
    boolean hasMicroseconds;
    Path certificate;
    Path privateKey;
    int maxConnections = 16_384;
    int maxConnectionsOfAddress = 1_024;
    int spoolMb = 4_096;
    int weightLimit = 6_000;
    int orderLimit = 1_000;
    boolean spins;
    FatalErrorHandler fatalErrorHandler = FatalErrorHandler.KEEP_RUNNING;
    Consumer<String> messages = Log.of(Gateway.class)::warn;

    /**
     * Creates the defaults: no door, no instrument.
     */
    public GatewayConfig() {
    }

    /**
     * Reads a gateway's properties file.
     *
     * @param file as the manual describes it.
     * @return its settings.
     * @throws EverbookException naming what is wrong with it.
     */
    public static GatewayConfig load(final Path file) {
        return GatewayProperties.load(file);
    }

    /**
     * Sets where it keeps what it makes of the journal while it runs. Nothing there outlives it.
     *
     * @param directory of this gateway alone.
     * @return this.
     */
    public GatewayConfig directory(final Path directory) {
        this.directory = directory;
        return this;
    }

    /**
     * Opens the door for FIX 4.4.
     *
     * @param address to listen at; port 0 is any free one.
     * @return this.
     */
    public GatewayConfig fix(final InetSocketAddress address) {
        fix = address;
        return this;
    }

    /**
     * Opens the door for JSON over HTTP and WebSocket.
     *
     * @param address to listen at; port 0 is any free one.
     * @return this.
     */
    public GatewayConfig json(final InetSocketAddress address) {
        json = address;
        return this;
    }

    /**
     * Names an instrument. Customers trade those that have names; all gateways of an exchange must have the same.
     *
     * @param instrument its id.
     * @param name       such as {@code BTC/USDT}, whose decimals its scale tells; or with those of prices and of
     *                   quantities, such as {@code BTC/USDT,2,8}.
     * @return this.
     * @throws EverbookException if the name has another form, or another instrument has it.
     */
    public GatewayConfig symbol(final int instrument, final String name) {
        final SymbolName parsed = SymbolName.parse("symbol." + instrument, name);
        symbols.forEach((other, taken) -> require(
            other == instrument || !(taken.base() + taken.quote()).equals(parsed.base() + parsed.quote()),
            "symbol." + instrument + " and symbol." + other + " have the same name"));
        symbols.put(instrument, parsed);
        return this;
    }

    /**
     * Adds a customer's key, for an embedded exchange, whose log has none.
     *
     * @param key its id isn't used.
     * @return this.
     * @throws EverbookException if its proof can't be read.
     */
    public GatewayConfig key(final ParticipantKey key) {
        Proofs.parse("the key " + key.name(), key.proof());
        keys.add(key);
        return this;
    }

    /**
     * Sets how the sites are reached.
     *
     * @param client not concluded: members, standbys, local address, participant, and an Ed25519 key with the rights
     *               TRADER, GATEWAY and JOURNAL.
     * @return this.
     */
    public GatewayConfig sites(final ClientConfig client) {
        sites = client;
        return this;
    }

    /**
     * Sets the limits and policies that the sites have: the gateway runs the same engine.
     *
     * @param engine the sites'.
     * @return this.
     */
    public GatewayConfig engine(final EngineConfig engine) {
        this.engine = engine;
        return this;
    }

    /**
     * Sets the exchange's CompID; {@code EVERBOOK} unless set.
     *
     * @param compId up to 32 letters, digits, points, dashes and underscores.
     * @return this.
     */
    public GatewayConfig compId(final String compId) {
        require(COMP_ID.matcher(compId).matches(), "fix.compId=" + compId + " must have 1 to 32 letters, digits, dots,"
            + " dashes and underscores");
        this.compId = compId;
        return this;
    }

    /**
     * Lets a FIX client use a name as its SenderCompID for order entry. The session's number stays valid.
     *
     * @param name    up to 32 letters, digits, dots, dashes and underscores, but not only digits.
     * @param session the session that the name stands for.
     * @return this.
     */
    public GatewayConfig fixSession(final String name, final int session) {
        return name("fix.session.", sessionNames, name, session);
    }

    /**
     * Lets a FIX client use a name as its SenderCompID for drop copy. The participant's number stays valid.
     *
     * @param name        up to 32 letters, digits, dots, dashes and underscores, but not only digits.
     * @param participant the participant that the name stands for.
     * @return this.
     */
    public GatewayConfig fixDropCopy(final String name, final int participant) {
        return name("fix.dropCopy.", dropCopyNames, name, participant);
    }

    private GatewayConfig name(final String prefix, final Map<String, Integer> names, final String name, final int id) {
        require(COMP_ID.matcher(name).matches() && !name.matches("\\d+"), prefix + name
            + ": a name must have 1 to 32 letters, digits, dots, dashes and underscores, and must not be a number");
        require(id > 0, prefix + name + "=" + id + " must be above 0");
        names.put(name, id);
        return this;
    }

    /**
     * Sets the age above which a resent FIX order is rejected as stale; 60 seconds unless set.
     *
     * @param seconds the longest time from OrigSendingTime to SendingTime, or 0 for no limit.
     * @return this.
     */
    public GatewayConfig fixMaxResendAgeSeconds(final int seconds) {
        require(seconds >= 0, "fix.maxResendAgeSeconds=" + seconds + " must not be negative");
        maxResendAgeSeconds = seconds;
        return this;
    }

    /**
     * Sets the precision of timestamps in outgoing FIX messages; milliseconds unless set.
     *
     * @param isEnabled whether timestamps have microseconds.
     * @return this.
     */
    public GatewayConfig fixMicroseconds(final boolean isEnabled) {
        hasMicroseconds = isEnabled;
        return this;
    }

    FixSettings fixSettings() {
        return new FixSettings(compId, Map.copyOf(sessionNames), Map.copyOf(dropCopyNames),
            Duration.ofSeconds(maxResendAgeSeconds), hasMicroseconds);
    }

    /**
     * Has both doors speak TLS alone.
     *
     * @param certificates PEM, the gateway's own first.
     * @param key          PEM of PKCS#8, without a password.
     * @return this.
     */
    public GatewayConfig tls(final Path certificates, final Path key) {
        certificate = certificates;
        privateKey = key;
        return this;
    }

    /**
     * Limits connections, of both doors together; 16,384 and 1,024 unless set.
     *
     * @param all        at once.
     * @param perAddress from one IP address.
     * @return this.
     */
    public GatewayConfig maxConnections(final int all, final int perAddress) {
        require(all > 0 && perAddress > 0, "the connection limits must be above 0, but are " + all + " in total and "
            + perAddress + " per address");
        maxConnections = all;
        maxConnectionsOfAddress = perAddress;
        return this;
    }

    /**
     * Sets how much disk the FIX messages may take that can be sent again; 4,096 unless set. One has about 250 bytes.
     *
     * @param megabytes 1 or more.
     * @return this.
     */
    public GatewayConfig spoolMb(final int megabytes) {
        require(megabytes > 0, "fix.spoolMb must be above 0, but is " + megabytes);
        spoolMb = megabytes;
        return this;
    }

    /**
     * Limits requests over JSON; 6,000 and 1,000 unless set. 0 sets no limit.
     *
     * @param weight of an address's requests in a minute.
     * @param orders of a session in ten seconds.
     * @return this.
     */
    public GatewayConfig jsonLimits(final int weight, final int orders) {
        require(weight >= 0 && orders >= 0, "json.weight and json.orders must not be negative, but are " + weight
            + " and " + orders);
        weightLimit = weight;
        orderLimit = orders;
        return this;
    }

    /**
     * Sets whether it takes a whole core and never sleeps. Otherwise news that it doesn't expect may wait for 1 ms.
     *
     * @param spins false unless set.
     * @return this.
     */
    public GatewayConfig spins(final boolean spins) {
        this.spins = spins;
        return this;
    }

    /**
     * Sets the receiver of warnings for the operator; a {@link System.Logger} unless set.
     *
     * @param messages called on the gateway's thread.
     * @return this.
     */
    public GatewayConfig messages(final Consumer<String> messages) {
        this.messages = messages;
        return this;
    }

    /**
     * Sets what happens after the gateway has failed and closed its ports. Unless set, the JVM keeps running.
     * {@link Gateway#awaitEnd()} throws in either case.
     *
     * @param handler is called once, on a new thread.
     * @return this.
     */
    public GatewayConfig onFatalError(final FatalErrorHandler handler) {
        fatalErrorHandler = Objects.requireNonNull(handler);
        return this;
    }

    void check() {
        require(directory != null, "gateway.dir is required");
        require(fix != null || json != null, "at least one of fix.listen and json.listen is required");
        require(!symbols.isEmpty(), "no instrument has a name; add a line such as symbol.1=BTC/USDT");
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException("gateway settings: " + otherwise);
        }
    }
}
