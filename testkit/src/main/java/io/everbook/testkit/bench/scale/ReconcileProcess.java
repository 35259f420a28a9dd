package io.everbook.testkit.bench.scale;

import io.everbook.cli.money.ReconcileCommand;
import io.everbook.engine.EngineConfig;
import io.everbook.journal.Platform;
import picocli.CommandLine;

import java.nio.file.Path;

/** The child process of {@link ReconcileBenchCommand}, which builds an exchange or reconciles it. */
final class ReconcileProcess {
    private static final int ASSETS = 4;
    private static final Path STATUS = Platform.proc("self/status");

    private ReconcileProcess() {
    }

    /** Takes the exchange's directory and, to build it, the number of balances. */
    public static void main(final String[] args) {
        ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        if (args.length > 1) {
            build(Path.of(args[0]), Integer.parseInt(args[1]));
            return;
        }
        final int exitCode = new CommandLine(new ReconcileCommand()).execute(args[0], "--json");
        ProcessHandle.current().info().totalCpuDuration()
            .ifPresent(cpu -> System.out.println("cpuMs=" + cpu.toMillis()));
        Platform.lines(STATUS).stream().filter(line -> line.startsWith("VmHWM")).forEach(System.out::println);
        System.exit(exitCode);
    }

    private static void build(final Path directory, final int balances) {
        final EngineConfig engine = ScaleExchange.limits().spotRisk().maxAccounts(balances / ASSETS + 1).conclude();
        try (ScaleExchange exchange = new ScaleExchange(directory, engine)) {
            exchange.begin();
            exchange.timer().stop();
            int account = 0;
            for (int i = 0; i < balances; i++) {
                account = i % ASSETS == 0 ? exchange.newAccount() : account;
                exchange.deposit(account, 1 + i % ASSETS);
            }
            exchange.exchange().snapshot().join();
        }
    }
}
