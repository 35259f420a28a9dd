package io.everbook.testkit.verify.money;

import io.everbook.api.Bytes32;
import io.everbook.api.EverbookException;
import io.everbook.api.wallet.FileWalletLog;
import io.everbook.api.wallet.WalletDriver;
import io.everbook.api.wallet.WalletEntry;
import io.everbook.api.wallet.WalletLog;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * The main class of a wallet service under test: the production driver and log, connected to the model bank. The name
 * of a kill point on standard input makes it block there. It exits when its standard input closes.
 */
public final class WalletMain {
    static final String STOPPED = "STOPPED";

    private static final long IDLE_NS = 2_000_000;

    private volatile KillPoint armed;

    private WalletMain() {
    }

    /**
     * Runs the service.
     *
     * @param args the directory of the bank, the log's file, the members, the standbys, the local address, the media
     *     driver's directory and the secret.
     */
    public static void main(final String[] args) {
        final WalletMain service = new WalletMain();
        final Thread control = new Thread(service::listen, "control");
        control.setDaemon(true);
        control.start();
        try (FileWalletLog log = FileWalletLog.open(Path.of(args[1]), MoneyMarket.CHANNEL)) {
            final WalletDriver driver = new WalletDriver(service.new StoppingLog(log), new ModelBank(Path.of(args[0])),
                error -> System.err.println(error.category() + " " + error.getMessage()));
            run(driver, new ClientConfig().members(args[2]).standbys(args[3]).localAddress(args[4])
                .aeronDirectory(args[5]).secret(args[6]).participant(MoneyMarket.CUSTODIAN)
                .session(MoneyMarket.CUSTODIAN).resumeFromEvent(ClientConfig.NEW_EVENTS).listener(driver)
                .timeouts(Deployment.clientTimeouts()).lossListener(loss -> driver.resynchronise()));
        }
    }

    private static void run(final WalletDriver driver, final ClientConfig config) {
        try (ExchangeClient client = new ExchangeClient(config)) {
            while (!client.state().isFinal()) {
                if (client.poll() + driver.poll(client, System.nanoTime()) == 0) {
                    LockSupport.parkNanos(IDLE_NS);
                }
            }
            throw new EverbookException("the wallet service's client stopped in the state " + client.state());
        }
    }

    private void listen() {
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII)).lines()
            .forEach(line -> armed = KillPoint.valueOf(line));
        Runtime.getRuntime().halt(0);
    }

    private void stopIfArmed(final WalletEntry entry, final boolean isWritten) {
        if (armed != null && armed.matches(entry, isWritten)) {
            System.out.println(STOPPED);
            while (true) {
                LockSupport.park(this);
            }
        }
    }

    private final class StoppingLog implements WalletLog {
        private final WalletLog log;

        StoppingLog(final WalletLog log) {
            this.log = log;
        }

        @Override
        public boolean append(final long number, final int generation, final WalletEntry entry) {
            stopIfArmed(entry, false);
            final boolean isAppended = log.append(number, generation, entry);
            stopIfArmed(entry, true);
            return isAppended;
        }

        @Override
        public int channel() {
            return log.channel();
        }

        @Override
        public long lastEntry() {
            return log.lastEntry();
        }

        @Override
        public WalletEntry read(final long number) {
            return log.read(number);
        }

        @Override
        public long find(final Bytes32 reference, final boolean isReversal) {
            return log.find(reference, isReversal);
        }

        @Override
        public int generation() {
            return log.generation();
        }

        @Override
        public void raiseGeneration(final int generation) {
            log.raiseGeneration(generation);
        }
    }
}
