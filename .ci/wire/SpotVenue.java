import io.everbook.api.*;
import io.everbook.embedded.*;
import io.everbook.engine.*;
import io.everbook.gateway.*;
import io.everbook.protocol.InstrumentState;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * An exchange with a gateway, in the API of the first release that had one. It is compiled against a release, and
 * run on that release and on this build. It takes the operator's commands on its standard input.
 *
 * <p>Market N is the instrument CN/USD with the traders 10 N and 10 N + 1. The argument is a directory.
 */
public class SpotVenue {
    static final int MARKETS = 200;
    static final int USD = 1;

    EmbeddedExchange exchange;
    private Gateway gateway;
    private Submitter operator;
    private long sequence;

    public static void main(String[] args) throws Exception {
        new SpotVenue().serve(args);
    }

    final void serve(String[] args) throws Exception {
        Path directory = Path.of(args[0]);
        GatewayConfig config = new GatewayConfig().directory(directory.resolve("gateway")).jsonLimits(0, 0)
            .fix(new InetSocketAddress("127.0.0.1", 0)).json(new InetSocketAddress("127.0.0.1", 0));
        for (int market = 1; market <= MARKETS; market++) {
            config.symbol(market, "C" + market + "/USD");
        }
        exchange = EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(directory).engine(engine().conclude().amongSites()).conclude());
        gateway = Gateway.launch(configure(config, directory), exchange);
        operator = exchange.submitter(1);
        for (int version = 2; version <= MatchingEngine.LOGIC_VERSION; version++) {
            run(new ChangeLogicVersion().logicVersion(version));
        }
        gateway.awaitReady();
        System.out.println(gateway.fixPort() + " " + gateway.jsonPort());
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ");
            try {
                obey(Integer.parseInt(words[0]), words[1], words[words.length - 1]);
                // A query must see the command. Only orders follow a clear, and the log puts them after it.
                while (!words[1].equals("clear") && gateway.status().sequence() < sequence) {
                    LockSupport.parkNanos(1_000_000);
                }
                System.out.println("done");
            } catch (UnsupportedOperationException lacking) {
                System.out.println("unsupported");
            } catch (RuntimeException failure) {
                System.out.println(failure);
            }
        }
        Runtime.getRuntime().halt(0);
    }

    EngineConfig.Builder engine() {
        return EngineConfig.builder().spotRisk();
    }

    GatewayConfig configure(GatewayConfig config, Path directory) {
        return config;
    }

    void obey(int market, String command, String value) {
        switch (command) {
            case "open" -> {
                list(market, 100 + market);
                addTrader(10 * market, 100 + market, value.split(",")[0]);
                addTrader(10 * market + 1, 100 + market, value.split(",")[1]);
            }
            case "state" -> Stream.of(value.split(",")).map(InstrumentState::valueOf)
                .forEach(state -> run(new ChangeInstrumentState().instrument(market).state(state)));
            case "clear" -> run(new MassCancel().targetSession(10 * market));
            default -> throw new UnsupportedOperationException(command);
        }
    }

    final void list(int instrument, int base) {
        run(new DefineInstrument().instrument(instrument).tickSize(10).lotSize(100_000).priceRange(10, 1_000_000));
        run(new ChangeInstrumentTerms().instrument(instrument).decimals(2, 8, 8, 6));
        run(new ChangeInstrumentRules().instrument(instrument).assets(base, USD));
    }

    private void addTrader(int id, int base, String key) {
        run(new DefineParticipant().participant(id));
        run(new DefineSession().newSession(id).participant(id));
        run(new DefineAccount().account(id).participant(id));
        run(new ChangeSession().targetSession(id).account(id));
        run(new AdjustBalance().account(id).asset(base).deposit(100_000_000_000L));
        run(new AdjustBalance().account(id).asset(USD).deposit(100_000_000_000L));
        run(new DefineKey().participant(id).name("api").proof(key).rights(KeyRight.TRADER, KeyRight.DROP_COPY));
    }

    final void run(Command<?> command) {
        run(operator, command);
    }

    final void run(Submitter session, Command<?> command) {
        var result = session.submit(command).join();
        if (!result.reason().name().equals("NONE")) {
            throw new IllegalStateException(command.getClass().getSimpleName() + " " + result.reason());
        }
        sequence = result.sequence();
    }
}
