package io.everbook.engine.session;

import com.sun.management.ThreadMXBean;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

class ClientIdWindowTest {
    private final ClientIdWindow window = new ClientIdWindow(3);

    @Test
    void shouldHoldTheNewestIdsWholeInItselfAndItsCopies() {
        final List<Long> rows = new ArrayList<>();
        for (long id = 1; id < 20; id++) {
            final long row = window.add(id % 2, id / 2);
            rows.addAll(List.of(id % 2, id / 2));
            for (int word = ClientIdWindow.ORDER_ID; word <= ClientIdWindow.END_REASON; word++) {
                window.set(row, word, 10 * id + word);
                rows.add(10 * id + word);
            }
            for (final ClientIdWindow copy : List.of(window, restored(), takenOver())) {
                assertThat(words(copy)).startsWith(3L, Math.min(id, 3));
                assertThat(words(copy).stream().skip(2).toList())
                    .isEqualTo(rows.subList(Math.max(0, rows.size() - 18), rows.size()));
                assertFinds(copy, id);
            }
        }
    }

    @Test
    void shouldLeadFromAnOrdersFirstIdToItsLast() {
        LongStream.of(7, 7, 8).forEach(order -> window.set(window.add(0, 0), ClientIdWindow.ORDER_ID, order));
        assertThat(window.newestOfOrder(1)).isEqualTo(2);
    }

    @Test
    void shouldFindEveryIdWhileItGrowsAndWraps() {
        final ClientIdWindow growing = new ClientIdWindow(100);
        for (long newest = 1; newest <= 250; newest++) {
            growing.add(7, newest);
            for (long id = 1; id <= newest; id++) {
                assertThat(growing.find(7, id)).isEqualTo(id > newest - 100 ? id : ClientIdWindow.NONE);
            }
        }
    }

    @Test
    void shouldTakeLittleMemoryForASessionThatHasTradedOnce() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final SessionIndex index = new SessionIndex();
        final Session[] sessions = new Session[5_000];
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < sessions.length; i++) {
            sessions[i] = new Session(i, i, i, Role.TRADER, 64, index);
            sessions[i].keepClientIds(1_024);
            sessions[i].decided(1, 1, Reason.NONE, 1);
            sessions[i].clientIds().add(1, 1);
        }
        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / sessions.length).isLessThan(1_500);
    }

    private static void assertFinds(final ClientIdWindow window, final long newest) {
        assertThat(LongStream.range(0, 30).filter(id -> window.find(id % 2, id / 2) != ClientIdWindow.NONE).toArray())
            .isEqualTo(LongStream.rangeClosed(Math.max(1, newest - 2), newest).toArray());
    }

    private ClientIdWindow restored() {
        final Iterator<Long> words = words(window).iterator();
        final ClientIdWindow copy = new ClientIdWindow(words.next().intValue());
        copy.readRows(words::next);
        return copy;
    }

    private ClientIdWindow takenOver() {
        final ClientIdWindow copy = new ClientIdWindow(window.size());
        copy.addAll(window);
        return copy;
    }

    private static List<Long> words(final ClientIdWindow window) {
        final List<Long> words = new ArrayList<>();
        window.write(words::add);
        return words;
    }
}
