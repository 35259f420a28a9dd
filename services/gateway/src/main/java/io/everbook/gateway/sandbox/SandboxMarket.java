package io.everbook.gateway.sandbox;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EverbookException;
import io.everbook.api.KeyRight;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.gateway.GatewayConfig;
import io.everbook.protocol.Reason;
import io.everbook.site.access.NewKey;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Defines the sandbox's market: two instruments, and traders with ample balances. A trader uses the same id for its
 * participant, session and account. This class is stateless.
 */
public final class SandboxMarket {
    public static final int OPERATOR = 1;
    public static final int FIRST_TRADER = 2;
    public static final Map<Integer, String> SYMBOLS = Map.of(1, "BTC/USDT", 2, "ETH/USDT");
    /** The names of a trader's two keys: one that signs, and a password. */
    public static final String KEY = "api";
    public static final String PASSWORD = "fix";
    public static final long LOT = 1_000;

    private static final int USDT = 3;
    private static final int LAST_FULLY_FUNDED = 40;
    private static final long COIN = 100_000_000;
    private static final long DOLLAR = 1_000_000;

    private SandboxMarket() {
    }

    /** Returns the engine configuration, with spot risk checks. */
    public static EngineConfig engine() {
        return EngineConfig.builder().logicVersion(MatchingEngine.LOGIC_VERSION).spotRisk().conclude().amongSites();
    }

    /** Returns the commands that define the instruments at the newest logic version. */
    public static List<Command<?>> market() {
        final List<Command<?>> commands = new ArrayList<>();
        for (int version = 2; version <= MatchingEngine.LOGIC_VERSION; version++) {
            commands.add(new ChangeLogicVersion().logicVersion(version));
        }
        for (int id = 1; id <= SYMBOLS.size(); id++) {
            commands.add(new DefineInstrument().instrument(id).tickSize(1).lotSize(LOT).priceRange(1, 1_000_000_000)
                .quantityRange(LOT, 10_000 * COIN));
            commands.add(new ChangeInstrumentTerms().instrument(id).decimals(2, 8, 8, 6));
            commands.add(new ChangeInstrumentRules().instrument(id).assets(id, USDT));
        }
        return commands;
    }

    /**
     * Returns the commands that define a trader with a million of each coin and a hundred billion dollars. The engine
     * limits the deposits of an asset to 2^62 units, so ids above 40 get one billion, which allows over 700 traders.
     */
    public static List<Command<?>> trader(final int id) {
        final long dollars = id <= LAST_FULLY_FUNDED ? 100_000_000_000L : 1_000_000_000L;
        return List.of(new DefineParticipant().participant(id),
            new DefineSession().newSession(id).participant(id), new DefineAccount().account(id).participant(id),
            new ChangeSession().targetSession(id).account(id),
            new AdjustBalance().account(id).asset(1).deposit(1_000_000 * COIN),
            new AdjustBalance().account(id).asset(2).deposit(1_000_000 * COIN),
            new AdjustBalance().account(id).asset(USDT).deposit(dollars * DOLLAR));
    }

    /** Returns the command that gives a participant a key for trading and drop copy. */
    public static DefineKey key(final int participant, final String name, final NewKey key) {
        return new DefineKey().participant(participant).name(name).proof(key.known())
            .rights(KeyRight.TRADER, KeyRight.DROP_COPY);
    }

    /** Returns a gateway configuration on loopback. Port 0 selects a free port. */
    public static GatewayConfig gatewayConfig(final Path directory, final int fixPort, final int jsonPort) {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        final GatewayConfig config = new GatewayConfig().directory(directory).jsonPairNames(true)
            .fix(new InetSocketAddress(loopback, fixPort)).json(new InetSocketAddress(loopback, jsonPort));
        SYMBOLS.forEach(config::symbol);
        return config;
    }

    /** Throws if the command was rejected. */
    public static void require(final Command<?> command, final Reason outcome) {
        if (outcome != Reason.NONE) {
            throw new EverbookException(command.getClass().getSimpleName() + " was rejected: " + outcome);
        }
    }
}
