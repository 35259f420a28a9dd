package io.everbook.site.service;

import io.everbook.engine.EngineLimits;
import io.everbook.engine.OutageView;
import io.everbook.engine.VenueView;
import io.everbook.protocol.DiskReportDecoder;
import io.everbook.protocol.GenerationStartedDecoder;
import io.everbook.site.PeerStatus;
import io.everbook.site.metrics.MoneyMetrics;
import io.everbook.site.protocol.GenerationState;
import io.everbook.site.state.AuctionMetrics;
import io.everbook.site.state.ExtensionMetrics;
import io.everbook.site.state.SiteState;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Publishes the progress of a site's records to its other threads. Used by the thread that applies the records. */
public final class SiteStateUpdater {
    private static final String LIMIT = "limit";

    private final SiteRecords records;
    private final SiteState state;
    private final GenerationState generationState;
    private final OutageView view;
    private final VenueView venue;
    private final MoneyMetrics money;
    private final ExtensionMetrics extensions;
    private final AuctionMetrics auctions;
    private final AtomicLong engineTimeNs = new AtomicLong();
    private final AtomicLong unlimitedInstruments = new AtomicLong();
    private long reopeningChanges = -1;
    private EngineLimits limits;

    /** Creates an updater that publishes the progress of {@code records} in {@code state}. */
    public SiteStateUpdater(final SiteRecords records, final SiteState state) {
        this.records = records;
        this.state = state;
        generationState = state.standing();
        view = records.engine().outage();
        venue = records.engine().venue();
        money = new MoneyMetrics(records.engine().money(), state.figures());
        extensions = new ExtensionMetrics(records.engine(), state.figures());
        auctions = new AuctionMetrics(records.engine(), state.figures());
        engineTimeNs.set(records.engine().timeNs());
        state.figures().add(PeerStatus.ENGINE_TIME_MS, () -> TimeUnit.NANOSECONDS.toMillis(engineTimeNs.get()));
        state.figures().add(PeerStatus.UNLIMITED_INSTRUMENTS, unlimitedInstruments::get);
        generationState.onEngine(records.engine(), records.chain());
        state.disk().onEngine(view);
    }

    /** After each record. */
    public void onApplied(final DirectBuffer command, final int offset) {
        generationState.onRecord(records.engine(), records.chain(), command, offset);
        final int template = records.engine().templateTaken();
        money.onRecord(template);
        extensions.onRecord(template);
        if (template == DiskReportDecoder.TEMPLATE_ID || template == GenerationStartedDecoder.TEMPLATE_ID) {
            state.disk().onEngine(view);
        }
    }

    /** Call it after each batch of records. */
    public void publish(final long logPosition) {
        state.logPosition(logPosition);
        state.logicVersions(records.engine().logicVersion(), records.engine().maxLogicVersion());
        state.firstStart().onReports(records.engine().firstReports());
        if (limits != records.engine().limits()) {
            updateLimits();
        }
        money.publish();
        auctions.publish();
        engineTimeNs.setRelease(records.engine().timeNs());
        unlimitedInstruments.setRelease(venue.unlimitedInstruments());
        state.update(records.sequence(), records.chain(), records.engine().epoch());
        if (reopeningChanges != view.reopeningChanges()) {
            reopeningChanges = view.reopeningChanges();
            state.figures().replace(PeerStatus.REOPENING, reopening());
        }
    }

    private void updateLimits() {
        limits = records.engine().limits();
        state.maxConnections(limits.maxConnections());
        state.figures().replace(LIMIT, Map.of(
            "Orders", (long) limits.maxOrders(), "Participants", (long) limits.maxParticipants(),
            "Sessions", (long) limits.maxSessions(), "Connections", (long) limits.maxConnections(),
            "Instruments", (long) limits.maxInstruments(), "Accounts", (long) limits.maxAccounts()));
    }

    private Map<String, Long> reopening() {
        final Map<String, Long> counts = new HashMap<>();
        for (final OutageView.Stage stage : view.reopening()) {
            counts.merge(stage.step() == 0 ? "OUTAGE" : stage.state().name(), 1L, Long::sum);
            if (stage.step() > 0 && stage.isHeld()) {
                counts.merge("HELD", 1L, Long::sum);
            }
        }
        return counts;
    }
}
