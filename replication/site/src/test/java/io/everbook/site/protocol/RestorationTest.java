package io.everbook.site.protocol;

import io.everbook.api.Epoch;
import io.everbook.client.history.Lineage;
import io.everbook.engine.OutageView;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.Generation;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static io.everbook.site.protocol.LogPosition.START;
import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.checksum;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static io.everbook.site.protocol.ScriptedSite.promoted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RestorationTest {
    private static final History MOVED = moved(FIRST, 1, 0b111, 10);
    private static final History LATER = promoted(MOVED, 2, 0b100, 15, 900);
    private static final JournalEnd END = new JournalEnd(33, RECORDS, checksum(RECORDS), START);

    private final OutageView engine = ScriptedSite.stopped(0).engine.outage();

    @Test
    void shouldKeepTheAncestorsOfTheLastRecordAndReplaceEveryOtherKnownGeneration() {
        final History rival = promoted(History.FIRST, 1, 0b10, 5, 800);
        final Restoration restoration = new Restoration(3, END, List.of(History.FIRST, LATER), List.of(rival));
        final History next = restoration.next(0, engine, Attribution.NONE, 100);

        assertThat(next.generation())
            .isEqualTo(new Generation(99, 0b1000, RECORDS, checksum(RECORDS), false, true, Attribution.NONE));
        assertThat(next.lineage().links()).filteredOn(link -> !link.isAbandoned()).extracting(Lineage.Link::generation)
            .containsExactly(0, 33, 99);
        assertThat(List.of(LATER, rival))
            .allMatch(each -> each.lineage().relationTo(next.lineage()) == Lineage.Relation.OLDER);
        assertThat(next.lineage().exchangeId()).isEqualTo(checksum(1));
        assertThat(next.lineage().lastPromotionNs()).isEqualTo(901);
        assertThat(restoration.highestPossible()).isEqualTo(66 + 8 * Epoch.SITES);
        assertThat(Restoration.listNumber(2, next)).isEqualTo(101);
    }

    @Test
    void shouldHaveNoAncestorsIfNoStoredHistoryHasTheLastRecordsGeneration() {
        final History next = new Restoration(3, END, List.of(FIRST), List.of()).next(0, engine, Attribution.NONE, 100);

        assertThat(next.lineage().links()).extracting(Lineage.Link::generation).containsExactly(67);
    }

    @Test
    void shouldNeedASiteAndANumberThatAnEpochCanHold() {
        assertThat(next(31, 32_735).number()).isEqualTo(Epoch.GENERATION_MAX);
        assertThatThrownBy(() -> next(0, 32_736)).hasMessageContaining("would be 32768; expected at most 32767");
        assertThatThrownBy(() -> next(32, 0)).hasMessageContaining("site.member is 32; expected at most 31");
    }

    @Test
    void shouldWriteTheHistoryAndAReportOfEverySession() {
        final Map<String, String> files = new TreeMap<>();
        final History next = next(3, 0);

        assertThat(Restoration.write(next, engine, files::put)).isEqualTo("promotion-67.txt");
        assertThat(files.get("promotion-67.txt")).contains("restored=true\n", "lastSequence=20\n", "session.1=partic");
        assertThat(History.read(files::get, "dir")).isEqualTo(next);
    }

    private History next(final int site, final int after) {
        return new Restoration(site, END, List.of(MOVED), List.of()).next(after, engine, Attribution.NONE, 100);
    }
}
