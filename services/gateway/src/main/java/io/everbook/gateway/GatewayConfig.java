package io.everbook.gateway;

import io.everbook.api.EverbookException;
import io.everbook.api.FatalErrorHandler;
import io.everbook.api.ParticipantKey;
import io.everbook.client.ClientConfig;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.access.KeyCommandParser;
import io.everbook.gateway.admin.AdminSettings;
import io.everbook.gateway.admin.AdminTokens;
import io.everbook.gateway.fix.FixSettings;
import io.everbook.gateway.fix.ResetSchedule;
import io.everbook.gateway.json.JsonSettings;
import io.everbook.gateway.keys.HmacSecrets;
import io.everbook.gateway.proxy.Cors;
import io.everbook.gateway.state.ParticipantGroup;
import io.everbook.gateway.state.SymbolName;
import io.everbook.logging.Log;
import io.everbook.site.access.Proofs;
import io.everbook.site.config.ConfigValues;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * The configuration of a {@link Gateway}. The directory, at least one protocol and at least one symbol are required. A
 * setter throws an {@link EverbookException} if its value is invalid. This class is not thread safe, and must not be
 * changed after the gateway has been launched.
 */
public final class GatewayConfig {
    private static final Pattern COMP_ID = Pattern.compile("[A-Za-z0-9._-]{1,32}");

    final Map<Integer, SymbolName> symbols = new TreeMap<>();
    final List<ParticipantKey> keys = new ArrayList<>();
    final Map<String, Integer> sessionNames = new TreeMap<>();
    final Map<String, Integer> dropCopyNames = new TreeMap<>();
    HmacSecrets secrets = HmacSecrets.NONE;
    ParticipantGroup group = ParticipantGroup.ALL;
    AdminSettings admin;
    Path directory;
    InetSocketAddress fix;
    InetSocketAddress json;
    InetSocketAddress binary;
    InetSocketAddress feed;
    ClientConfig sites;
    HistorySettings history;
    EngineConfig engine = EngineConfig.defaults();
    String compId = "EVERBOOK";
    int maxResendAgeSeconds = 60;
    boolean hasMicroseconds;
    ResetSchedule resets;
    Path certificate;
    Path privateKey;
    int maxConnections = 16_384;
    int maxConnectionsOfAddress = 1_024;
    int spoolMb = 4_096;
    int binarySpoolMb = 4_096;
    int weightLimit = 6_000;
    int orderLimit = 1_000;
    Integer keyWeightLimit;
    boolean hasPairNames;
    boolean hasAuctionStatuses;
    LongSupplier rateClockMs = System::currentTimeMillis;
    Cors cors = new Cors(List.of());
    LoadBalancerSettings balancer = new LoadBalancerSettings();
    boolean spins;
    FatalErrorHandler fatalErrorHandler = FatalErrorHandler.KEEP_RUNNING;
    Consumer<String> messages = Log.of(Gateway.class)::warn;

    /** Creates a default configuration, with no protocol enabled and no symbols. */
    public GatewayConfig() {
    }

    /**
     * Reads a gateway's properties file.
     *
     * @param file the properties file.
     * @return the configuration.
     * @throws EverbookException if the file cannot be read or has an invalid setting; the message names the problem.
     */
    public static GatewayConfig load(final Path file) {
        return GatewayProperties.of(ConfigValues.load(file));
    }

    /**
     * Sets the directory for the gateway's checkpoints and stored FIX messages. Its contents persist across restarts,
     * so place it on durable storage. Without a usable checkpoint, the gateway rebuilds its state from a snapshot and
     * the retained journal.
     *
     * @param directory a directory that no other gateway uses.
     * @return this.
     */
    public GatewayConfig directory(final Path directory) {
        this.directory = directory;
        return this;
    }

    /**
     * Restricts the gateway to a group of participants. It then keeps no orders, client order ids or FIX messages for
     * the others, and refuses their logons. Public market data stays complete. By default it serves everybody.
     *
     * @param ranges participant ids and ranges of them, such as {@code 7,100-199,5000-}.
     * @return this configuration.
     */
    public GatewayConfig participants(final String ranges) {
        group = ParticipantGroup.parse(ranges);
        return this;
    }

    /**
     * Enables the FIX 4.4 acceptor.
     *
     * @param address the address to listen on; port 0 selects a free port.
     * @return this.
     */
    public GatewayConfig fix(final InetSocketAddress address) {
        fix = address;
        return this;
    }

    /**
     * Enables the JSON endpoint for HTTP and WebSocket.
     *
     * @param address the address to listen on; port 0 selects a free port.
     * @return this.
     */
    public GatewayConfig json(final InetSocketAddress address) {
        json = address;
        return this;
    }

    /**
     * Enables binary order entry.
     *
     * @param address the address to listen on; port 0 selects a free port.
     * @return this configuration.
     */
    public GatewayConfig binary(final InetSocketAddress address) {
        binary = address;
        return this;
    }

    /**
     * Enables the binary order-by-order feed.
     *
     * @param address the address to listen on; port 0 selects a free port.
     * @return this configuration.
     */
    public GatewayConfig binaryFeed(final InetSocketAddress address) {
        feed = address;
        return this;
    }

    /**
     * Sets the disk space for the events that binary customers can request again. The default is 4,096 MB.
     *
     * @param megabytes above 0.
     * @return this configuration.
     */
    public GatewayConfig binarySpoolMb(final int megabytes) {
        require(megabytes > 0, "binary.spoolMb must be above 0, but is " + megabytes);
        binarySpoolMb = megabytes;
        return this;
    }

    /**
     * Assigns a symbol to an instrument, instead of the one in the log. Customers can trade only instruments that have
     * a symbol. All gateways of an exchange must have the same settings.
     *
     * @param instrument the instrument id.
     * @param name a symbol such as {@code BTC/USDT}, which takes its decimals from the instrument's scale, or a symbol
     *     followed by the decimals of prices and quantities, such as {@code BTC/USDT,2,8}.
     * @return this.
     * @throws EverbookException if the symbol is malformed or belongs to another instrument.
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
     * Adds a customer's key. Use this with an embedded exchange, which does not store keys itself.
     *
     * @param key the key; its id is ignored.
     * @return this.
     * @throws EverbookException if the key's public key or digest cannot be parsed.
     */
    public GatewayConfig key(final ParticipantKey key) {
        if (!KeyCommandParser.isHmac(key) || !KeyCommandParser.isProof(key.proof())) {
            Proofs.parse("the key " + key.name(), key.proof());
        }
        keys.add(key);
        return this;
    }

    /**
     * Sets the master keys from which the secrets of HMAC keys are derived. All gateways need the same ones.
     *
     * @param masterKeys the contents of files that {@code everbook secret master} wrote. New keys use the first.
     * @return this.
     */
    public GatewayConfig hmacMasterKeys(final List<String> masterKeys) {
        secrets = new HmacSecrets(masterKeys);
        return this;
    }

    /**
     * Enables the administration endpoint, which creates retail customers and their keys. It uses TLS if that is set.
     *
     * @param address the address to listen on; port 0 selects a free port.
     * @param session a session with the role ENROL. On a cluster, the gateway's key needs that right.
     * @param tokens the bearer tokens, of at least 32 random characters each, by their names in the audit trail.
     * @return this.
     */
    public GatewayConfig admin(final InetSocketAddress address, final int session, final Map<String, String> tokens) {
        require(session > 0, "admin.session must be above 0, but is " + session);
        admin = new AdminSettings(Objects.requireNonNull(address), session, new AdminTokens(tokens));
        return this;
    }

    /**
     * Sets how the gateway connects to the sites of a replicated exchange.
     *
     * @param client a configuration that has not been concluded, with the members, standbys, local address,
     *     participant, and an Ed25519 key that has the rights TRADER, GATEWAY and JOURNAL.
     * @return this.
     */
    public GatewayConfig sites(final ClientConfig client) {
        sites = client;
        return this;
    }

    /**
     * Sets the partition and the policy implementations for the gateway's own copy of the engine. The other engine
     * settings come from the sites. The values given here apply only if a site runs an older build that does not send
     * its settings, and must then match the sites' values.
     *
     * @param engine a configuration that registers the custom policies that the sites use.
     * @return this.
     */
    public GatewayConfig engine(final EngineConfig engine) {
        this.engine = engine;
        return this;
    }

    /**
     * Sets the exchange's FIX CompID. The default is {@code EVERBOOK}.
     *
     * @param compId 1 to 32 letters, digits, dots, dashes and underscores.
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
     * Sets the age above which a resent FIX order is rejected as stale. The default is 60 seconds.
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
     * Lets a FIX session's first Logon after a scheduled time restart the sequence numbers without ResetSeqNumFlag. By
     * default there is no schedule. All gateways need the same one.
     *
     * @param schedule a daily time such as {@code 00:00 UTC}, or a weekly one such as
     *     {@code Sunday 17:00 America/New_York}.
     * @return this.
     */
    public GatewayConfig fixResetTime(final String schedule) {
        resets = ResetSchedule.parse(schedule);
        return this;
    }

    /**
     * Sets the precision of timestamps in outgoing FIX messages. The default is milliseconds.
     *
     * @param isEnabled whether timestamps have microseconds.
     * @return this.
     */
    public GatewayConfig fixMicroseconds(final boolean isEnabled) {
        hasMicroseconds = isEnabled;
        return this;
    }

    /**
     * Answers history requests from a database. Without one, the gateway serves only what it holds in memory.
     *
     * @param settings the database that a history writer fills.
     * @return this.
     */
    public GatewayConfig history(final HistorySettings settings) {
        history = settings;
        return this;
    }

    FixSettings fixSettings() {
        return new FixSettings(compId, Map.copyOf(sessionNames), Map.copyOf(dropCopyNames),
            Duration.ofSeconds(maxResendAgeSeconds), hasMicroseconds, resets);
    }

    /**
     * Requires TLS on both the FIX port and the JSON port.
     *
     * @param certificates a PEM file with the certificate chain, starting with the gateway's certificate.
     * @param key a PEM file with the unencrypted PKCS#8 private key.
     * @return this.
     */
    public GatewayConfig tls(final Path certificates, final Path key) {
        certificate = certificates;
        privateKey = key;
        return this;
    }

    /**
     * Limits the concurrent connections, counting FIX and JSON together. Further connections stay open briefly, so that
     * customers can still cancel orders.
     *
     * @param all the total limit; the default is 16,384.
     * @param perAddress the limit for each IP address; the default is 1,024.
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
     * Sets the disk space for FIX messages that are stored for resending. A message takes about 250 bytes.
     *
     * @param megabytes the size, at least 1; the default is 4,096.
     * @return this.
     */
    public GatewayConfig spoolMb(final int megabytes) {
        require(megabytes > 0, "fix.spoolMb must be above 0, but is " + megabytes);
        spoolMb = megabytes;
        return this;
    }

    /**
     * Sets the rate limits for JSON requests. A value of 0 disables the limit.
     *
     * @param weight the request weight per IP address per minute; the default is 6,000.
     * @param orders the new orders per session per ten seconds; the default is 1,000.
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
     * Sets the rate limit of each API key. By default it equals the limit per IP address.
     *
     * @param weight the request weight per minute, or 0 for no limit.
     * @return this.
     */
    public GatewayConfig jsonKeyWeight(final int weight) {
        require(weight >= 0, "json.keyWeight=" + weight + " must not be negative");
        keyWeightLimit = weight;
        return this;
    }

    /**
     * Makes the futures API list perpetuals as trading programs expect: under the names of their pairs, and with
     * Binance's status words for futures. By default it lists their own names. Requests can always use both.
     *
     * @param isEnabled whether to list the names of pairs.
     * @return this.
     */
    public GatewayConfig jsonPairNames(final boolean isEnabled) {
        hasPairNames = isEnabled;
        return this;
    }

    /**
     * Makes the JSON API show {@code PRE_TRADING} or {@code AUCTION_MATCH} while a symbol accepts orders that cannot
     * trade yet. By default it shows {@code TRADING}, because some programs forget a symbol with any other status, and
     * can then not cancel their orders.
     *
     * @param isEnabled whether to show those statuses.
     * @return this.
     */
    public GatewayConfig jsonAuctionStatuses(final boolean isEnabled) {
        hasAuctionStatuses = isEnabled;
        return this;
    }

    /**
     * Lets web pages of other origins call the JSON API (CORS). By default none may.
     *
     * @param origins origins such as {@code https://www.example.com}, or {@code *} for all.
     * @return this.
     */
    public GatewayConfig corsOrigins(final String... origins) {
        cors = new Cors(List.of(origins));
        return this;
    }

    JsonSettings jsonSettings() {
        return new JsonSettings(
            weightLimit, Objects.requireNonNullElse(keyWeightLimit, weightLimit), orderLimit, cors, rateClockMs);
    }

    /**
     * Sets the trusted proxies and the timing of a drain.
     *
     * @param settings the settings.
     * @return this.
     */
    public GatewayConfig loadBalancer(final LoadBalancerSettings settings) {
        balancer = Objects.requireNonNull(settings);
        return this;
    }

    /**
     * Sets whether the gateway busy-spins, which occupies a CPU core. Otherwise an unsolicited event, such as the fill
     * of a resting order, may be delayed by up to 1 ms.
     *
     * @param spins true to busy-spin; the default is false.
     * @return this.
     */
    public GatewayConfig spins(final boolean spins) {
        this.spins = spins;
        return this;
    }

    /**
     * Sets the receiver of warnings for the operator. By default they go to a {@link System.Logger}.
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
        balancer.check();
        require(directory != null, "gateway.dir is required");
        require(fix != null || json != null || admin != null || binary != null || feed != null,
            "at least one of fix.listen, json.listen, binary.listen, binary.feedListen and admin.listen is required");
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException("gateway settings: " + otherwise);
        }
    }
}
