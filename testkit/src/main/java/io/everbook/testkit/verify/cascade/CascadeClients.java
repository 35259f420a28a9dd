package io.everbook.testkit.verify.cascade;

import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.TradingSession;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.protocol.Reason;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.verify.client.ClientHost;
import org.agrona.CloseHelper;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The sessions of a run on sites. One thread polls them all, and keeps the prices arriving whenever it waits. */
final class CascadeClients implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long IDLE_NS = 200_000;

    final SessionProgress progress = new SessionProgress();
    final PriceScript prices = new PriceScript();

    private final Map<Integer, ExchangeClient> clients = new TreeMap<>();
    private final String members;
    private final String secret;
    private final String directory;

    private int lastSender = CascadeMarket.OPERATOR;

    CascadeClients(final Rig rig, final String secret) {
        this.members = rig.members();
        this.secret = secret;
        directory = rig.startDriver(ClientHost.NAME, RunComponents.siteJava());
    }

    TradingSession connect(final int session, final EventListener listener) {
        clients.put(session, new ExchangeClient(new ClientConfig().members(members).participant(session)
            .session(session).secret(secret).window(CascadeMarket.WINDOW).aeronDirectory(directory)
            .listener(listener)));
        return clients.get(session);
    }

    /** Repeats the activation until every site has reported that it has the extension. */
    void activatePerpetuals() {
        final TradingSession operator = connect(CascadeMarket.OPERATOR, progress);
        final Command<?> activation = new ChangePolicy().extension(Perpetuals.NAME);
        send(CascadeMarket.OPERATOR, activation);
        Waiting.until(() -> {
            operator.poll();
            if (progress.clear(Reason.UNKNOWN_TEMPLATE) || progress.clear(Reason.INVALID_FIELD)
                || progress.clear(Reason.LOGIC_VERSION_UNSUPPORTED)) {
                send(CascadeMarket.OPERATOR, activation);
            }
            return operator.unanswered() == 0;
        }, TimeUnit.NANOSECONDS.toMillis(TIMEOUT_NS), () -> "the activation of perpetuals");
    }

    /** Connects the price feed, and waits until the perpetual is priced. */
    void startPrices() {
        connect(CascadeMarket.FEED, progress);
        awaitPrices();
    }

    void send(final int session, final Command<?> command) {
        if (session != lastSender) {
            awaitResponses();
            lastSender = session;
        }
        await("room for a command", () -> clients.get(session).submit(command) > 0);
    }

    /** Waits until the next round of prices has been decided. */
    void awaitPrices() {
        awaitResponses();
        sendPrices();
        awaitResponses();
    }

    /** Waits until a round of prices is on its way. */
    void sendPrices() {
        await("a round of prices", () -> clients.get(CascadeMarket.FEED).unanswered() > 0);
    }

    void awaitResponses() {
        clients.forEach((id, client) -> await("the responses of session " + id, () -> client.unanswered() == 0));
    }

    void await(final String what, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startNs > TIMEOUT_NS) {
                throw new EverbookException("timed out waiting for " + what);
            }
            if (poll() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(clients.values());
    }

    /** Prices that cannot be sent during the failover are dropped, because newer ones follow. */
    private int poll() {
        int workCount = 0;
        for (final ExchangeClient client : clients.values()) {
            workCount += client.poll();
        }
        progress.requireSuccess();
        if (clients.containsKey(CascadeMarket.FEED)) {
            prices.poll(wallNs(), clients.get(CascadeMarket.FEED)::submit);
        }
        return workCount;
    }

    private static long wallNs() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }
}
