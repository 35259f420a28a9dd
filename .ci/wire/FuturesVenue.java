import io.everbook.api.*;
import io.everbook.embedded.*;
import io.everbook.engine.*;
import io.everbook.gateway.*;
import io.everbook.history.*;
import io.everbook.perpetuals.*;
import io.everbook.protocol.NameKind;

import java.nio.file.Path;
import java.time.Duration;

/** Adds what 0.2.0 brought: a history database, and the perpetual CNUSD-PERP for a market that asks for it. */
public class FuturesVenue extends SpotVenue {
    private static final int FEED = 2;

    private Submitter feed;

    public static void main(String[] args) throws Exception {
        new FuturesVenue().serve(args);
    }

    @Override
    EngineConfig.Builder engine() {
        return super.engine().extension(Perpetuals.NAME, new Perpetuals());
    }

    @Override
    GatewayConfig configure(GatewayConfig config, Path directory) {
        HistoryConfig history = new HistoryConfig().directory(directory.resolve("history"));
        HistoryWriter.launch(history, exchange).awaitSequence(0, Duration.ofMinutes(1));
        return config.history(new HistorySettings(history.database().url()).timeoutMs(60_000));
    }

    @Override
    void obey(int market, String command, String value) {
        int perpetual = MARKETS + market;
        switch (command) {
            case "perpetual" -> listPerpetual(perpetual, market);
            case "mark" -> run(feed, PerpetualCommands.setPrices(0,
                new PriceEntry(perpetual, 100 * Long.parseLong(value), 0, 1_000_000 * System.currentTimeMillis())));
            case "perpetual-state" -> super.obey(perpetual, "state", value);
            default -> super.obey(market, command, value);
        }
    }

    /** The funding rate is 0, so no response depends on how long a conversation takes. */
    private void listPerpetual(int instrument, int market) {
        if (feed == null) {
            run(new ChangePolicy().extension(Perpetuals.NAME));
            run(new SetName().kind(NameKind.ASSET).id(USD).name("USD"));
            run(new DefineSession().newSession(FEED).participant(1).trader(false).prices(true));
            feed = exchange.submitter(FEED);
        }
        list(instrument, 100 + market);
        run(new SetName().kind(NameKind.ASSET).id(100 + market).name("C" + market));
        run(PerpetualCommands.definePerpetual(instrument, PerpetualSettings.builder().tier(0, 25_000, 20)
            .maxPosition(100_000_000_000L).quorum(1).maxAgeMs(86_400_000).markMode(MarkMode.INDEX)
            .premiumMode(PremiumMode.MARK).interest(0).graceMs(0).build()));
        run(new SetName().kind(NameKind.INSTRUMENT).id(instrument).name("C" + market + "USD-PERP"));
        obey(market, "mark", "100");
    }
}
