package io.everbook.testkit.verify.simulation;

import io.everbook.api.AwaitSafe;
import io.everbook.api.Command;
import io.everbook.api.EverbookException;
import io.everbook.api.TradingSession;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.WalletDriver;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientCounter;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Locale;
import java.util.UUID;

/** The wallet service: the production driver and client, with a supervisor that starts them again. */
final class SimulatedWallet {
    final SimulatedWalletLog log = new SimulatedWalletLog(this::crashPoint);
    final OutsideWorld outside;
    final ClientLink link;
    /** The service dies at this many more crash points; 0 if it does not. */
    int crashCountdown;

    private final World world;
    /** Null while the service is down. */
    private ExchangeClient client;
    private WalletDriver driver;
    private int startAt;
    private Violation violation;

    /** Ends the service wherever it is. The driver would catch an exception. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;

        Crash() {
            super(null, null, false, false);
        }
    }

    /** Injects {@link InjectedBug#HELD_OUTLIVES_PROMOTION}: only the cancellations of screening reach the exchange. */
    private final class KeepingHeld implements TradingSession {
        @Override
        public long submit(final Command<?> command) {
            final byte[] bytes = new byte[Command.MAX_ENCODED_LENGTH];
            command.encode(new UnsafeBuffer(bytes), 0, 0, 0, 0, 0);
            final UUID cancelled = StoredRecord.cancelledRequest(bytes);
            return client.submit(cancelled == null || outside.declined.contains(cancelled) ? command : new AwaitSafe());
        }

        @Override
        public int session() {
            return client.session();
        }

        @Override
        public int poll() {
            return client.poll();
        }

        @Override
        public int unanswered() {
            return client.unanswered();
        }

        @Override
        public void close() {
            client.close();
        }
    }

    SimulatedWallet(final World world) {
        this.world = world;
        outside = new OutsideWorld(world, this::crashPoint);
        link = new ClientLink(world, Market.WALLET);
    }

    void step() {
        outside.step();
        world.network.deliver(Market.WALLET);
        try {
            if (client != null) {
                poll();
            } else if (world.tick >= startAt) {
                start();
            }
        } catch (final Crash crash) {
            world.trace(() -> "wallet dies at entry " + log.lastEntry());
            world.coverage.onCase(MoneyCase.WALLET_DIED_AT_A_WRITE);
            kill(world.random.nextInt(10));
        }
    }

    void kill(final int downTicks) {
        client = null;
        link.disconnect();
        startAt = world.tick + 1 + downTicks;
    }

    /** Whether the service has stored every deposit and has nothing left to do. */
    boolean isIdle() {
        final Receipt last = outside.receipts.get(outside.receipts.size() - 1);
        return client != null && link.hasLeader() && driver.isSynchronised() && driver.openWithdrawals() == 0
            && log.find(last.reference(), last.isReversal()) != 0;
    }

    boolean hasRefusedAHistory() {
        return client != null && client.state() != ClientState.LOGGED_ON
            && client.counter(ClientCounter.LOWER_GENERATIONS_REFUSED) > 0;
    }

    String status() {
        return "wallet generation " + log.generation() + " entry " + log.lastEntry() + (client == null ? " down"
            : " " + client.state() + " synchronised " + driver.isSynchronised() + " open " + driver.openWithdrawals());
    }

    private void start() {
        driver = new WalletDriver(log, outside, this::onError);
        client = link.newClient(new ClientConfig().listener(driver).lossListener(loss -> driver.resynchronise())
            .resumeFromEvent(ClientConfig.NEW_EVENTS));
    }

    private void poll() {
        client.poll();
        if (client.state().isFinal()) {
            world.trace(this::status);
            world.coverage.onOutcome("wallet-client-" + client.state().name().toLowerCase(Locale.ROOT));
            kill(0);
        } else {
            driver.poll(world.bug == InjectedBug.HELD_OUTLIVES_PROMOTION ? new KeepingHeld() : client, world.nowNs());
        }
        if (violation != null) {
            throw violation;
        }
    }

    /** The driver catches what the bank's checks throw, like any fault of a wallet. */
    private void onError(final EverbookException error) {
        world.trace(() -> "wallet: " + error.getMessage());
        if (error.getCause() instanceof Violation cause) {
            violation = cause;
        }
    }

    private void crashPoint() {
        if (crashCountdown > 0 && --crashCountdown == 0) {
            throw new Crash();
        }
    }
}
