package io.everbook.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.everbook.testing.Suite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writers take turns in a random order on a target that lets every write replace an object. */
class VotesTest {
    private static final String NAME = "restores/288";

    private final Map<String, byte[]> objects = new TreeMap<>();
    private final Semaphore paused = new Semaphore(0);

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAgreeOnOneTextInEveryOrderEvenIfWritersAreKilled() {
        final long seed = Suite.seed();
        System.out.println("seed " + seed);
        final SplittableRandom random = new SplittableRandom(seed);
        for (int run = 0; run < Suite.size(200, 5_000); run++) {
            objects.clear();
            final List<Writer> writers =
                IntStream.range(0, 3).mapToObj(i -> new Writer("" + random.nextLong())).toList();
            final List<Writer> running = new ArrayList<>(writers);
            writers.forEach(Writer::start);
            while (!running.isEmpty()) {
                final Writer writer = running.get(random.nextInt(running.size()));
                writer.isKilled = running.size() > 1 && random.nextInt(40) == 0;
                for (int steps = random.nextInt(1, 8); steps > 0 && !writer.hasEnded; steps--) {
                    writer.turn.release();
                    paused.acquireUninterruptibly();
                }
                running.removeIf(each -> each.hasEnded);
            }

            final String decided = new String(objects.get(NAME), UTF_8);
            assertThat(writers).map(each -> each.text).contains(decided);
            assertThat(writers).filteredOn(each -> !each.isKilled)
                .allSatisfy(each -> assertThat(each.hasWon).isEqualTo(each.text.equals(decided)));
        }
    }

    @Test
    void shouldRefuseATargetWhoseListingsLag() {
        final Writer writer = new Writer("text");
        writer.turn.release(Integer.MAX_VALUE);
        writer.listsNothing = true;

        assertThatThrownBy(() -> Votes.create(writer, NAME, "text")).hasMessageContaining("although it was written");
        assertThat(objects).doesNotContainKey(NAME);
    }

    private final class Writer implements ObjectStore {
        private final Semaphore turn = new Semaphore(0);
        private final String text;
        private boolean isKilled;
        private boolean listsNothing;
        private boolean hasEnded;
        private Boolean hasWon;

        Writer(final String text) {
            this.text = text;
        }

        void start() {
            new Thread(() -> {
                try {
                    hasWon = Votes.create(this, NAME, text);
                } catch (final CancellationException killed) {
                    hasWon = null;
                } finally {
                    hasEnded = true;
                    paused.release();
                }
            }).start();
            paused.acquireUninterruptibly();
        }

        private void awaitTurn() {
            paused.release();
            turn.acquireUninterruptibly();
            if (isKilled) {
                throw new CancellationException();
            }
        }

        @Override
        public boolean create(final String name, final byte[] content) {
            awaitTurn();
            objects.put(name, content);
            return true;
        }

        @Override
        public byte[] read(final String name) {
            awaitTurn();
            return objects.get(name);
        }

        /** Like a real listing, it may miss the objects that are written while it runs. */
        @Override
        public List<String> list(final String folder) {
            awaitTurn();
            final List<String> before = List.copyOf(objects.keySet());
            awaitTurn();
            return objects.keySet().stream().filter(name -> name.startsWith(folder) && !listsNothing)
                .filter(name -> before.contains(name) || (name + text).hashCode() % 2 == 0).toList();
        }

        @Override
        public Deletion delete(final String name) {
            throw new AssertionError("a writer has no right to delete");
        }
    }
}
