package io.everbook.console;

import io.everbook.api.EventCursor;
import io.everbook.api.InstrumentDecimals;
import io.everbook.embedded.EngineFile;
import io.everbook.embedded.EngineStart;
import io.everbook.embedded.JournalReplay;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.perpetuals.FundStatus;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PerpetualEvents;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PerpetualsView;
import io.everbook.perpetuals.PositionStatus;
import io.everbook.protocol.Audience;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.PolicyKind;
import io.everbook.site.Quarantine;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Replays a journal in an engine of its own and reads the state of perpetuals there, so that the site's engine does no
 * work for the console. Amounts are decimal strings, because JavaScript would round large values. Not thread-safe.
 */
final class PerpetualsReplica implements AutoCloseable {
    private static final int BATCH = 256;
    private static final int LIQUIDATIONS = 20;
    private static final int RATE_DECIMALS = 6;

    private final RecordView record = new RecordView();
    private final EventCursor events = new EventCursor();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExtensionEventDecoder event = new ExtensionEventDecoder();
    private final Deque<Liquidation> liquidations = new ArrayDeque<>();
    private final JournalReader reader;
    private final MatchingEngine engine;
    private final JournalReplay replay;

    /** The fund's payments and their limit are those of this clock hour. The limit is null if there is none. */
    record Market(
        String instrument, InstrumentState state, String index, String mark, boolean priced, boolean paused,
        boolean settling, String runningRate, String lastRate, long nextFundingMs, String openInterest, String asset,
        String fund, String fundPaid, String fundLimit, String negativeEquity, boolean withdrawalsSuspended) {
    }

    record Liquidation(long atMs, String instrument, boolean deleveraging, String price, String quantity) {
    }

    /** The liquidation price is null if there is none. */
    record Position(
        String instrument, MarginMode mode, int leverage, String size, String entryPrice, String liquidationPrice,
        String unrealised, String maintenanceMargin) {
    }

    private record Units(String label, InstrumentDecimals places, int moneyDecimals) {
        String price(final long units) {
            return decimal(units, places.price());
        }

        String quantity(final long units) {
            return decimal(units, places.quantity());
        }

        String money(final long units) {
            return decimal(units, moneyDecimals);
        }
    }

    /** Starts from the newest snapshot in the directory of a site or an embedded exchange. */
    PerpetualsReplica(final Path directory, final EngineConfig config) {
        reader = JournalReader.open(directory.resolve("journal"));
        try {
            engine = new EngineStart(current(directory, config), directory.resolve("snapshots"))
                .latest(reader, reader.lastSequence());
            replay = new JournalReplay(engine, reader, Quarantine.load(directory)::contains);
        } catch (final Throwable t) {
            reader.close();
            throw t;
        }
    }

    /**
     * The site may have restarted with more extensions or policies since the console read its configuration. Otherwise
     * that configuration is used, because it can hold policies that a program supplied in code.
     */
    private static EngineConfig current(final Path directory, final EngineConfig configured) {
        final Path file = directory.resolve(EngineFile.NAME);
        final EngineConfig recorded = Files.exists(file) ? EngineFile.read(file) : configured;
        return Stream.of(PolicyKind.RISK, PolicyKind.FEES, PolicyKind.ALLOCATION, PolicyKind.EXTENSION)
            .allMatch(kind -> configured.laterPolicies(kind).containsAll(recorded.laterPolicies(kind)))
            ? configured : recorded;
    }

    /** Replays some records. Returns whether the end of the journal was reached. */
    boolean catchUp() {
        for (int i = 0; i < BATCH; i++) {
            if (!replay.next(record)) {
                return true;
            }
            events.wrap(record);
            while (events.next()) {
                if (events.templateId() == ExtensionEventDecoder.TEMPLATE_ID) {
                    onEvent(event.wrapAndApplyHeader(record.buffer(), events.offset(), header));
                }
            }
        }
        return false;
    }

    private void onEvent(final ExtensionEventDecoder next) {
        if (next.audience() == Audience.PUBLIC
            && PerpetualEvents.decode(next) instanceof PerpetualEvent.LiquidationTraded trade) {
            if (liquidations.size() == LIQUIDATIONS) {
                liquidations.removeLast();
            }
            final Units units = units(trade.instrument());
            liquidations.addFirst(new Liquidation(TimeUnit.NANOSECONDS.toMillis(record.timeNs()), units.label(),
                trade.deleveraging(), units.price(trade.price()), units.quantity(trade.quantity())));
        }
    }

    long sequence() {
        return engine.sequence();
    }

    List<Liquidation> liquidations() {
        return List.copyOf(liquidations);
    }

    List<Market> markets() {
        return view() == null ? List.of() : view().markets().stream().map(this::describe).toList();
    }

    /** Takes an account's name or id. */
    List<Position> positions(final String account) {
        final int id = account.matches("\\d{1,10}") && Long.parseLong(account) <= Integer.MAX_VALUE
            ? Integer.parseInt(account) : engine.venue().id(NameKind.ACCOUNT, account);
        return view() == null || id == 0 ? List.of() : view().positions(id).stream().map(this::describe).toList();
    }

    private Market describe(final MarketStatus market) {
        final Units units = units(market.instrument());
        final FundStatus fund = view().fund(market.instrument());
        return new Market(units.label(), engine.venue().instrument(market.instrument()).state(),
            units.price(market.index()), units.price(market.mark()), market.priced(),
            market.paused(), market.settlementPrice() != 0, decimal(market.runningRate(), RATE_DECIMALS),
            decimal(market.lastRate(), RATE_DECIMALS), market.nextFundingMs(), units.quantity(market.openInterest()),
            label(NameKind.ASSET, market.asset()), units.money(market.fund()), units.money(fund.paid()),
            fund.limit() == PerpetualSettings.NO_LIMIT ? null : units.money(fund.limit()),
            units.money(market.negativeEquity()), market.withdrawalsSuspended());
    }

    private Position describe(final PositionStatus position) {
        final Units units = units(position.instrument());
        return new Position(units.label(), position.mode(), position.leverage(), units.quantity(position.size()),
            units.price(position.entryPrice()),
            position.liquidationPrice() == 0 ? null : units.price(position.liquidationPrice()),
            units.money(position.unrealised()), units.money(position.maintenanceMargin()));
    }

    private PerpetualsView view() {
        return Perpetuals.view(engine.extensions().find(Perpetuals.ID));
    }

    /** The record of a trade may also have removed its instrument. */
    private Units units(final int instrument) {
        final VenueView.Listing listing = engine.venue().instrument(instrument);
        final String label = label(NameKind.INSTRUMENT, instrument);
        return listing == null ? new Units(label, new InstrumentDecimals(0, 0), 0)
            : new Units(label, listing.decimals(), listing.quote().decimals());
    }

    private String label(final NameKind kind, final int id) {
        return Objects.requireNonNullElse(engine.venue().name(kind, id), Integer.toString(id));
    }

    private static String decimal(final long units, final int places) {
        return BigDecimal.valueOf(units, places).toPlainString();
    }

    @Override
    public void close() {
        reader.close();
    }
}
