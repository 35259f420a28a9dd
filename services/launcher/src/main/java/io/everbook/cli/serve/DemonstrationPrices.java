package io.everbook.cli.serve;

import io.everbook.api.DefineSession;
import io.everbook.embedded.EngineAccess;
import io.everbook.embedded.Submitter;
import io.everbook.engine.ExtensionPages;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.gate.Enrolment;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PerpetualsView;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.protocol.NameKind;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Gives a sandbox's perpetuals invented prices, on its own thread: a slow wave around each reference price. */
final class DemonstrationPrices {
    static final int SESSION = Enrolment.FIRST_CUSTOMER - 2;

    private static final long PERIOD_MS = 600_000;
    private static final double AMPLITUDE = 0.0005;

    private final List<Wave> waves = new ArrayList<>();
    private final List<String> descriptions = new ArrayList<>();
    private long intervalMs = 1_000;

    private record Wave(int instrument, long centre, int sources) {
    }

    private DemonstrationPrices(final MatchingEngine engine) {
        final PerpetualsView view = Perpetuals.view(engine.extensions().find(Perpetuals.ID));
        for (final MarketStatus market : view == null ? List.<MarketStatus>of() : view.markets()) {
            final int id = market.instrument();
            final long centre = new ExtensionPages(engine).staticPrice(id);
            final String title = "perpetual " + engine.venue().name(NameKind.INSTRUMENT, id);
            if (centre > 0) {
                waves.add(new Wave(id, centre, market.settings().quorum()));
                intervalMs = Math.min(intervalMs, market.settings().maxAgeMs() / 3 + 1);
                descriptions.add(title + ": DEMONSTRATION prices around "
                    + BigDecimal.valueOf(centre, engine.venue().instrument(id).decimals().price()).toPlainString()
                    + ", which come from no real market");
            } else {
                descriptions.add(title + " takes no orders: set its reference-price to get demonstration prices");
            }
        }
    }

    /** Returns whether there is anything to price, after the first prices are in force. Ends with the exchange. */
    static boolean start(final SandboxExchange served, final Consumer<String> output) {
        final DemonstrationPrices prices =
            served.exchange().call(exchange -> new DemonstrationPrices(EngineAccess.engine(exchange))).join();
        prices.descriptions.forEach(output);
        if (prices.waves.isEmpty()) {
            return false;
        }
        served.submit(
            new DefineSession().newSession(SESSION).participant(SandboxMarket.OPERATOR).trader(false).prices(true));
        final Submitter session = served.exchange().submitter(SESSION);
        prices.send(session);
        final Thread thread = new Thread(() -> {
            while (served.exchange().isAlive()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(prices.intervalMs));
                prices.send(session);
            }
        }, "demonstration-prices");
        thread.setDaemon(true);
        thread.start();
        return true;
    }

    /** A price that the exchange cannot take, because it is busy or closing, is replaced by the next one. */
    private void send(final Submitter session) {
        for (final Wave wave : waves) {
            final long nowMs = System.currentTimeMillis();
            final double swing = AMPLITUDE * Math.sin(2 * Math.PI * (nowMs % PERIOD_MS) / PERIOD_MS);
            final PriceEntry entry = new PriceEntry(wave.instrument(),
                wave.centre() + Math.round(wave.centre() * swing), 0, TimeUnit.MILLISECONDS.toNanos(nowMs));
            for (int source = 0; source < wave.sources(); source++) {
                session.submit(PerpetualCommands.setPrices(source, entry)).exceptionally(notTaken -> null).join();
            }
        }
    }
}
