package io.everbook.engine.rules.extension;

import io.everbook.api.MassCancel;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.engine.rules.Rule;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Audience;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ExtensionTimerTest extends ExtensionFixture {
    @BeforeEach
    void noteTimers() {
        script = new Script() {
            @Override
            public void onTimer(final long key) {
                note(key);
            }
        };
    }

    @Test
    @Rule("EXT-5")
    void shouldRunTimersOnceByTimeAndKeyBeforeTheCommand() {
        call(() -> {
            LongStream.of(5, -3, 0, 8, 9).forEach(key -> host.schedule(key, 3_000));
            host.schedule(7, 2_000);
            host.schedule(8, 3_001);
            host.schedule(9, ExtensionHost.NEVER);
        });
        advanceTo(1_999);
        assertThat(engine().nextDueNs()).isEqualTo(2_000);
        driver.at(3_000);
        call(() -> note("command"));
        advanceTo(SECOND);

        assertThat(seen).containsExactly("7", "-3", "0", "5", "command", "8");
        assertThat(engine().nextDueNs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    @Rule("EXT-5")
    void shouldSetNoTimerIfTheWriteLimitInterruptsIt() {
        call(() -> store(1, 0));
        call(() -> {
            IntStream.range(1, ExtensionHost.MAX_WRITES).forEach(value -> store(1, value));
            assertThatThrownBy(() -> host.schedule(1, SECOND));
        });
        advanceTo(SECOND);
        assertThat(seen).isEmpty();
    }

    @Test
    @Rule("EXT-5")
    void shouldCountAPastTimeAsNow() {
        call(() -> {
            host.schedule(2, Long.MIN_VALUE);
            host.schedule(1, host.timeNs());
        });
        advanceTo(1_000);
        assertThat(seen).containsExactly("1", "2");
    }

    @Test
    @Rule("EXT-5")
    void shouldLeaveTimersToTheNextRecordAfterAYield() {
        during("onTimer", () -> host.yieldRecord());
        call(() -> LongStream.of(1, 2).forEach(key -> host.schedule(key, SECOND)));
        advanceTo(SECOND);
        assertThat(seen).containsExactly("1");
        driver.advance();
        assertThat(seen).containsExactly("1", "2");
    }

    @Test
    @Rule("EXT-5")
    void shouldBoundAnEndlessTimerAndStillDecideCommands() {
        during("onTimer", () -> host.schedule(1, seen.size() > 100_000 ? ExtensionHost.NEVER : host.timeNs()));
        call(() -> host.schedule(1, SECOND));
        advanceTo(SECOND);
        assertThat(seen.size()).isBetween(100, Budget.EVENTS_PER_RECORD);

        trade(10);
        assertThat(only("OrderExecuted")).hasSize(2);
        accept(ALICE, new MassCancel());
        assertThat(engine().nextDueNs()).isEqualTo(SECOND);
    }

    @Test
    @Rule("EXT-5")
    void shouldChargeEventsAndWritesToTheBudget() {
        for (final IntConsumer work : List.<IntConsumer>of(i -> host.publish(Audience.PUBLIC, 1, 0, 0),
            i -> store(i, stored(i) + 1))) {
            open(config().conclude(), 100);
            noteTimers();
            seen.clear();
            during("onTimer", () -> IntStream.range(0, ExtensionHost.MAX_EVENTS).forEach(work));
            call(() -> LongStream.range(0, 100).forEach(key -> host.schedule(key, SECOND)));
            advanceTo(SECOND);
            assertThat(seen.size()).isBetween(1, 20);
        }
    }
}
