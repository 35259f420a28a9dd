package io.everbook.site.state;

import io.everbook.site.CommandStage;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class CommandTimesTest {
    private long nowNs = TimeUnit.DAYS.toNanos(20_000);

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "5, 1000000, 5", "2049, 1, 3"})
    void shouldSampleEveryCommandOfAQuietMarketAndFewOfABusyOne(
        final int commands, final long intervalUs, final long sampled) {
        final CommandTimes times = new CommandTimes();
        final UnsafeBuffer command = new UnsafeBuffer(new byte[256]);
        times.goBy(() -> nowNs);

        for (int i = 0; i < commands; i++) {
            nowNs += TimeUnit.MICROSECONDS.toNanos(intervalUs);
            times.onCommand(nowNs, command, 0, command.capacity());
            times.onSent();
        }

        assertThat(times.figures()).containsEntry(CommandStage.COMMIT.figure(0), sampled);
    }
}
