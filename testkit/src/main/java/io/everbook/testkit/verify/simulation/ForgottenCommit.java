package io.everbook.testkit.verify.simulation;

import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.WithdrawalState;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Injects {@link InjectedBug#CANCEL_AFTER_COMMIT} from outside the engine, which therefore needs no switch for it. */
final class ForgottenCommit {
    private ForgottenCommit() {
    }

    /** If the command cancels a committed withdrawal, returns a rebuilt engine that has skipped the commit. */
    static MatchingEngine engineFor(final byte[] command, final SimulatedProcess site) {
        final MatchingEngine engine = site.journal.engine();
        final UUID cancelled = StoredRecord.cancelledRequest(command);
        final List<Long> commits = new ArrayList<>();
        engine.money().forEachWithdrawal(each -> {
            if (each.state() == WithdrawalState.COMMITTED && each.terms().requestId().equals(cancelled)) {
                commits.add(each.commitSequence());
            }
        });
        if (commits.isEmpty()) {
            return engine;
        }
        final MatchingEngine rebuilt = MatchingEngine.forLog(Market.ENGINE);
        for (final StoredRecord record : site.disk.journal.prefix(engine.sequence()).after(0)) {
            if (commits.contains(record.end().sequence())) {
                rebuilt.quarantine(record.end().sequence(), record.timeNs(), record.connection(),
                    new UnsafeBuffer(record.command()), 0, record.command().length, site.world.events);
            } else {
                record.applyTo(rebuilt, site.world.events);
            }
        }
        return rebuilt;
    }
}
