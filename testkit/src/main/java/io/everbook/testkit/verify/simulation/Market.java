package io.everbook.testkit.verify.simulation;

import io.everbook.api.Balances;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.SetSafety;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The definitions with which every simulated exchange begins. A trader's account has the id of its session. */
final class Market {
    static final int INSTRUMENT = 1;
    static final int PARTICIPANT = 2;
    static final int CHANNEL = 1;
    static final int BASE = 1;
    static final int QUOTE = 2;
    /** The exchange refuses deposits of this asset. */
    static final int UNKNOWN_ASSET = 3;
    static final int UNKNOWN_ACCOUNT = 99;
    static final int PRICE = 5;
    static final List<Integer> TRADERS = List.of(World.SITES, World.SITES + 1);
    /** The session of the wallet service. */
    static final int WALLET = World.SITES + 2;
    static final List<Integer> ACCOUNTS =
        List.of(TRADERS.get(0), TRADERS.get(1), Balances.FEE_ACCOUNT, Balances.SUSPENSE_ACCOUNT);
    static final EngineConfig ENGINE = EngineConfig.builder().partition(SimulatedService.PARTITION).spotRisk()
        .maxOrders(64).maxParticipants(4).maxSessions(4).maxConnections(8).maxInstruments(1).maxAccounts(4)
        .logicVersion(MatchingEngine.LOGIC_VERSION).conclude().amongSites();

    private Market() {
    }

    static List<Command<?>> definitions(final Schedule.Money money) {
        final List<Command<?>> all = new ArrayList<>(List.of(new DefineParticipant().participant(PARTICIPANT),
            new DefineInstrument().instrument(INSTRUMENT).priceRange(1, 9).quantityRange(1, 9),
            new ChangeInstrumentRules().instrument(INSTRUMENT).assets(BASE, QUOTE),
            session(WALLET).trader(false).custody(true), new DefineChannel().channel(CHANNEL).custodySession(WALLET),
            new SetSafety().level(money.level()).intervalNs(money.markTicks() * World.TICK_NS)));
        for (final int trader : TRADERS) {
            all.add(new DefineAccount().account(trader).participant(PARTICIPANT));
            all.add(session(trader).withdraw(true));
            all.add(new ChangeSession().targetSession(trader).account(trader));
        }
        return all;
    }

    /** A random amount, worth up to that many units of the base asset. */
    static long amount(final SplittableRandom random, final int asset, final int most) {
        return 1 + random.nextInt(asset == QUOTE ? most * PRICE : most);
    }

    private static DefineSession session(final int id) {
        return new DefineSession().newSession(id).participant(PARTICIPANT).window(SimulatedClient.WINDOW);
    }
}
