package io.everbook.testkit.verify.money;

import io.everbook.client.Loss;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.OutageView;
import io.everbook.engine.VenueView;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.ChannelState;
import io.everbook.site.SiteConfig;
import io.everbook.testkit.process.Workspace;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The books, balances and sessions after one record, from a replay of a site's journal. */
record MarketState(
    long sequence, long fullHash, Set<VenueView.LiveOrder> orders, Map<Holding, List<Long>> balances,
    List<OutageView.SessionEnd> sessions, boolean isHalted, ChannelState channel) {

    static MarketState of(final Workspace workspace, final String site, final long sequence) {
        final MatchingEngine engine = MatchingEngine.forLog(SiteConfig.load(workspace.configuration(site)).engine());
        final RecordView record = new RecordView();
        final EventBuffer events = new EventBuffer();
        try (JournalReader reader = JournalReader.open(workspace.journal(site))) {
            while (engine.sequence() < sequence && reader.next(record)) {
                engine.apply(record.sequence(), record.timeNs(), record.connection(), record.buffer(),
                    record.commandOffset(), record.commandLength(), events);
            }
        }
        final Set<VenueView.LiveOrder> orders = new HashSet<>();
        final Map<Holding, List<Long>> balances = new HashMap<>();
        engine.venue().forEachOrder(orders::add);
        engine.money().forEachBalance((account, asset, balance, reserved) ->
            balances.put(new Holding(account, asset), List.of(balance, reserved)));
        return new MarketState(engine.sequence(), engine.fullHash(), orders, balances, engine.outage().sessions(),
            !engine.outage().reopening().isEmpty(), engine.money().channels().get(0).state());
    }

    /** The loss of a session that has received more than this state holds. */
    Loss lossOf(final int session, final long lastCommand, final long lastEvent) {
        final OutageView.SessionEnd kept =
            sessions.stream().filter(each -> each.session() == session).findAny().orElseThrow();
        return new Loss(session, sequence, kept.lastCommand() + 1, lastCommand, kept.lastEvent() + 1, lastEvent);
    }
}
