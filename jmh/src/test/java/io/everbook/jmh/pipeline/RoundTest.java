package io.everbook.jmh.pipeline;

import io.everbook.api.Durability;
import io.everbook.jmh.engine.CyclicFlow;
import io.everbook.testing.Suite;
import org.HdrHistogram.Histogram;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.GZIPOutputStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RoundTest {
    /** Order 70 is partly filled, reduced and then swept. Order 73 stays open. */
    private static final String DAY = """
        msg_index,time,action,order_id,side,price,qty,expect_resting_id
        0,1,SEED,70,S,1000,10,
        1,2,NEW,71,S,1100,5,
        2,3,IOC,2000000000000000,B,1000,3,70
        3,4,REDUCE,70,S,1000,2,
        4,5,PURGE,71,S,1100,5,
        5,6,CANCEL,71,S,1100,5,
        6,7,NEW,73,B,1100,9,
        """;

    private static CyclicFlow flow;

    @TempDir
    private Path directory;

    @BeforeAll
    static void readFlow(@TempDir final Path data) throws IOException {
        final Path file = data.resolve("day-orders.csv.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(DAY.getBytes(StandardCharsets.US_ASCII));
        }
        flow = CyclicFlow.of(file.toString());
    }

    @Test
    void shouldExpectTheSameTradesInEveryCycle() {
        assertThat(flow.size()).isEqualTo(8);
        assertThat(flow.expected(2 * 8 + 3).summary())
            .containsAllEntriesOf(Map.of("trades", 5L, "volume", 19L, "rejections", 2L));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldMakeTheExpectedTradesAndJournalThemOnEveryExchange() throws IOException {
        for (final Contender contender : List.of(
            Contender.everbook(directory, Durability.PROCESS, Variant.SINGLE),
            Contender.everbook(directory, Durability.DISK, Variant.SINGLE),
            Contender.everbook(directory, Durability.DISK, Variant.BATCH),
            Contender.everbook(directory, Durability.PROCESS, Variant.VENUE),
            Contender.everbook(directory, Durability.PROCESS, Variant.VENUE_BATCH),
            Contender.largeVenue(directory, Durability.PROCESS, 3_000),
            Contender.peer(directory, PeerSetting.parse("YIELDING:4096:1024:ONE")), Contender.serialPeer(directory))) {
            assertThat(Round.throughput(contender, flow, 8_000, Long.MAX_VALUE).get(Figure.BYTES))
                .as(contender.name()).isBetween(4.0, 1_000.0);
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldMakeTheSameTradesInManyInstrumentsWithAndWithoutControls() throws IOException {
        final CyclicFlow spread = CyclicFlow.of("trading", MarketsPipeline.INSTRUMENTS);
        for (final Variant variant : List.of(Variant.MARKETS, Variant.CONTROLS)) {
            final Contender contender = Contender.everbook(directory, Durability.PROCESS, variant);

            assertThat(Round.throughput(contender, spread, 20_000, Long.MAX_VALUE)).containsKey(Figure.CPU);
        }
    }

    @Test
    void shouldFailIfAnExchangeTradesWithAnotherOrder() {
        final Contender wrong = new Contender("wrong", directory, (journal, responses) -> {
            final Pipeline pipeline = new SerialPeer(journal, responses);
            pipeline.enter(999, false, 10, 3, false);
            return pipeline;
        });

        assertThatThrownBy(() -> Round.throughput(wrong, flow, 3, Long.MAX_VALUE))
            .isInstanceOf(Round.WrongTradesException.class).hasMessageContaining("wrong reported {trades=1, volume=3");
    }

    @Test
    void shouldRankByTheFigureAndTakeTheMedianOfTheRoundsRatios() {
        final Contender own = Contender.everbook(directory, Durability.PROCESS, Variant.SINGLE);
        final Contender peer = Contender.serialPeer(directory);
        final Results results = new Results();
        List.of(2.0, 30.0, 8.0).forEach(value -> results.add(own, Map.of(Figure.CPU, value, Figure.BYTES, value)));
        List.of(1.0, 2.0, 8.0).forEach(value -> results.add(peer, Map.of(Figure.CPU, value, Figure.BYTES, value)));

        assertThat(results.ratio(own, peer, Figure.CPU)).isEqualTo(2);
        assertThat(results.ranking(List.of(peer, own), Figure.CPU)).containsExactly(own, peer);
        assertThat(results.ranking(List.of(own, peer), Figure.BYTES)).containsExactly(peer, own);
    }

    @Test
    void shouldTakeAPercentileOverTheLatenciesOfAllRounds() {
        final Contender idle = Contender.idleLoop(directory);
        final Results results = new Results();
        for (final long slowestNs : new long[] {10, 900, 10}) {
            final Histogram round = new Histogram(Round.DIGITS);
            round.recordValueWithCount(10, 99);
            round.recordValue(slowestNs);
            results.add(idle, round);
        }

        assertThat(results.value(idle, Figure.P99)).isEqualTo(10);
        assertThat(results.value(idle, Figure.P999)).isEqualTo(900);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldSubmitABatchThatIsNotFullWhenNoCommandIsWaiting() {
        final Responses responses = new Responses(0);
        try (Pipeline pipeline = new BatchPipeline(directory, true, false, responses)) {
            pipeline.cancel(1);
            assertThat(responses.tally().summary()).containsEntry("rejections", 0L);
            pipeline.idle();
            assertThat(responses.tally().summary()).containsEntry("rejections", 1L);
        }
    }

    @Test
    void shouldRefuseAnotherBuildThatIsMissingOrHasNoExchange() throws IOException {
        final Path jar = directory.resolve("other.jar");
        final ThrowingCallable load = () -> OtherBuild.load(jar, directory, Durability.PROCESS, flow);

        assertThatThrownBy(load).hasMessageContainingAll("--against", "no file " + jar);
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        assertThatThrownBy(load).hasMessageContainingAll("--against", jar + " gave", "NoClassDefFoundError");
    }

    @ParameterizedTest
    @ValueSource(strings = {"YIELDING", "SLEEPING:4096:1:ALL", "YIELDING:5000:1:ALL", "YIELDING:4096:1025:ALL"})
    void shouldRefuseAnInvalidSettingOfThePeer(final String setting) {
        assertThatThrownBy(() -> PeerSetting.parse(setting)).hasMessageContainingAll("--peer", "not " + setting);
    }
}
