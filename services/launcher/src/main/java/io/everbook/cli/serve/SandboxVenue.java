package io.everbook.cli.serve;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.EventListener;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineAccess;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.venue.Venue;
import io.everbook.venue.VenueFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/** Sets a sandbox up from a venue file. The file has no balances and the sandbox no wallet, so accounts get funds. */
final class SandboxVenue {
    private static final String MARKER = "from-venue-file";
    private static final long FUNDS = 1_000_000_000;
    private static final long MAX_OUTSTANDING = 1L << 62;

    private final VenueFile file;
    private final Consumer<String> output;

    SandboxVenue(final Path file, final Consumer<String> output) {
        this.file = VenueFile.read(file);
        this.output = output;
    }

    static boolean isIn(final Path directory) {
        return Files.exists(directory.resolve(MARKER));
    }

    void setUp(final EmbeddedExchange exchange) {
        try {
            Files.writeString(exchange.config().directory().resolve(MARKER), "");
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        final MatchingEngine engine = EngineAccess.engine(exchange);
        try (TradingSession operator = logOn(exchange)) {
            for (int version = engine.logicVersion() + 1; version <= MatchingEngine.LOGIC_VERSION; version++) {
                operator.submit(new ChangeLogicVersion().logicVersion(version));
            }
        }
        Venue.of(exchange).apply(file, plan -> {
            plan.changes().forEach(change -> output.accept(change.toString()));
            plan.notes().forEach(note -> output.accept("note: " + note));
        }, Duration.ZERO);
        try (TradingSession operator = logOn(exchange)) {
            fund(engine, operator);
        }
    }

    private static TradingSession logOn(final EmbeddedExchange exchange) {
        return exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { });
    }

    /** Uses at most half of the amount that an asset still admits, which leaves room for later accounts. */
    private static void fund(final MatchingEngine engine, final TradingSession operator) {
        final int[] accounts = engine.access().seats().stream()
            .mapToInt(seat -> engine.venue().session(seat.session()).account()).filter(id -> id != 0).distinct()
            .toArray();
        for (final int asset : engine.money().assets()) {
            final long share = (MAX_OUTSTANDING - engine.venue().outstanding(asset)) / 2 / Math.max(1, accounts.length);
            final long amount = BigDecimal.valueOf(FUNDS).movePointRight(engine.money().decimals(asset))
                .min(BigDecimal.valueOf(share)).longValue();
            for (final int account : accounts) {
                if (engine.balance(account, asset) == 0) {
                    operator.submit(new AdjustBalance().account(account).asset(asset).deposit(amount));
                }
            }
        }
    }
}
