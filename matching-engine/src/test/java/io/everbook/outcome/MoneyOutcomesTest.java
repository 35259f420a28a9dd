package io.everbook.outcome;

import io.everbook.api.CommandOutcome;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.MoneyFlow;
import io.everbook.protocol.OutcomeAnswerDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class MoneyOutcomesTest {
    @Test
    void shouldKnowEveryOutcomeThatASubmitterReturned(@TempDir final Path directory) {
        final StoreRig rig = new StoreRig(directory);
        final List<CommandOutcome> submitted;
        try (EmbeddedExchange exchange = rig.open()) {
            submitted = MoneyFlow.playOnNew(exchange);
        }
        final long last = submitted.get(submitted.size() - 1).sequence();
        final List<String> stored = new ArrayList<>();
        try (OutcomeStore store = new OutcomeStore(rig.store().conclude());
             OutcomeReader reader = OutcomeReader.open(rig.storeDirectory())) {
            StoreRig.follow(store, last);
            for (final int session : new int[] {MoneyFlow.WALLET, MoneyFlow.TREASURER}) {
                for (int number = 1; number <= 6; number++) {
                    final OutcomeAnswerDecoder answer = reader.outcome(session, number, 0, last);
                    stored.add(answer.decidedSequence() + " " + answer.status() + " " + answer.reason());
                }
            }
        }
        assertThat(stored).containsExactlyInAnyOrderElementsOf(submitted.stream()
            .map(each -> each.sequence() + (each.isAccepted() ? " DONE " : " REJECTED ") + each.reason()).toList());
    }
}
