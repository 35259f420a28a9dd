package io.everbook.site.protocol;

import io.everbook.client.history.Lineage;
import io.everbook.protocol.LogonDecoder;
import io.everbook.protocol.NewOrderDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.promoted;
import static org.assertj.core.api.Assertions.assertThat;

/** Two branches share ten records, of which record n has the time n. */
class BranchChoiceTest {
    private static final long SHARED = 10;

    private Branch dismissed;
    private Branch storedLast;

    /** Its own records follow each other at intervals of 1 from {@code firstNs}. */
    private record Branch(Lineage lineage, long firstNs, long lastSequence, long lastUsed)
        implements BranchChoice.Branch<Branch> {
        @Override
        public long timeNs(final long sequence) {
            return sequence <= SHARED ? Math.max(1, sequence) : firstNs + sequence - SHARED - 1;
        }

        @Override
        public long sequenceAt(final long timeNs) {
            return timeNs < firstNs ? Math.min(timeNs, SHARED) : Math.min(lastSequence, SHARED + 1 + timeNs - firstNs);
        }

        @Override
        public long sharedWith(final Branch other) {
            return SHARED;
        }

        @Override
        public boolean isUsedAfter(final long sequence) {
            return lastUsed > sequence;
        }
    }

    /** The old branch ends with record 20 at the time 20. */
    @ParameterizedTest
    @CsvSource({"true, 30, 30, 11, 20, true", "true, 15, 15, 16, 15, true", "true, 15, 15, 15, 15, false",
        "true, 15, 15, 30, 16, false", "true, 16, 12, 30, 16, true", "true, 12, 16, 30, 16, true",
        "false, 0, 15, 17, 15, true", "false, 0, 15, 16, 15, false"})
    void shouldReplaceABranchThatEndsEarlierAndWasNotUsedAfterTheOtherBegan(
        final boolean isPromoted, final long promotedNs, final long firstNs, final long last, final long lastUsed,
        final boolean replaces) {
        final History history = isPromoted ? promoted(FIRST, 3, 8, SHARED, promotedNs) : FIRST;
        final Branch newer = new Branch(history.lineage(), firstNs, last, last);

        assertThat(choice(old(lastUsed), newer).byDefault()).isEqualTo(Optional.of(newer).filter(each -> replaces));
    }

    @Test
    void shouldNotReplaceABranchOfAForkOrOneThatWasStoredLater() {
        final Branch rival = new Branch(promoted(FIRST, 4, 16, SHARED, 11).lineage(), 11, 20, 0);
        assertThat(choice(rival, newer(0)).current()).containsExactly(rival, newer(0));

        storedLast = old(0);
        assertThat(choice(old(0), newer(0)).byDefault()).isEmpty();
        storedLast = newer(0);
        assertThat(choice(old(0), newer(0)).byDefault()).contains(newer(0));
    }

    @Test
    void shouldSkipADismissedBranchUnlessItIsTheOnlyOne() {
        dismissed = newer(0);

        assertThat(choice(old(0), newer(0)).byDefault()).contains(old(0));
        assertThat(choice(newer(0)).byDefault()).contains(newer(0));
    }

    @Test
    void shouldChooseBySequenceOnlyIfTheBranchesThatHoldItAgree() {
        final BranchChoice<Branch> choice = choice(old(20), newer(0));

        assertThat(choice.atSequence(SHARED)).contains(newer(0));
        assertThat(choice.atSequence(15)).isEmpty();
        assertThat(choice.atSequence(16)).contains(old(20));
        assertThat(choice.atSequence(21)).contains(newer(0));
    }

    @Test
    void shouldChooseByTimeTheBranchThatWasInServiceThen() {
        final BranchChoice<Branch> choice = choice(old(20), newer(0));

        assertThat(choice.atTime(5)).contains(newer(0));
        assertThat(choice.atTime(29)).contains(old(20));
        assertThat(choice.atTime(30)).contains(newer(0));
        assertThat(choice(old(0), new Branch(promoted(FIRST, 3, 8, SHARED, 18).lineage(), 18, 15, 0)).atTime(20))
            .as("of two that were in service, the longer one").contains(old(0));
    }

    @Test
    void shouldChooseAReplacedBranchOnlyIfTheDefaultIsUnusedAndItWasNotDismissed() {
        assertThat(choice(old(20), newer(11)).atTime(29)).isEmpty();

        dismissed = old(20);
        assertThat(choice(old(20), newer(0)).atTime(29)).isEmpty();
    }

    @Test
    void shouldCountALogonAsHousekeepingButNotAnOrder() {
        assertThat(BranchChoice.isHousekeeping(LogonDecoder.TEMPLATE_ID)).isTrue();
        assertThat(BranchChoice.isHousekeeping(NewOrderDecoder.TEMPLATE_ID)).isFalse();
    }

    private BranchChoice<Branch> choice(final Branch... branches) {
        return new BranchChoice<>(List.of(branches), each -> each.equals(dismissed), each -> each.equals(storedLast));
    }

    private static Branch old(final long lastUsed) {
        return new Branch(FIRST.lineage(), 11, 20, lastUsed);
    }

    private static Branch newer(final long lastUsed) {
        return new Branch(promoted(FIRST, 3, 8, SHARED, 30).lineage(), 30, 15, lastUsed);
    }
}
