package io.everbook.engine;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.SetOrderLimits;
import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static io.everbook.engine.EngineRig.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

class UnlimitedInstrumentsTest {
    private static final long SITES = 900;

    private final EngineConfig config = EngineConfig.builder().logicVersion(7).conclude();
    private final EngineRig rig = new EngineRig(config).readyToTrade();

    @Test
    void shouldCountTheListedInstrumentsWithoutLimitsAlsoAfterASnapshot() {
        assertUnlimitedAfter(new DefineInstrument().instrument(8), 2);
        assertUnlimitedAfter(new DefineInstrument().instrument(9), 3);
        assertUnlimitedAfter(new RemoveInstrument().instrument(9), 2);
        rig.open(SITES, Genesis.SITES);
        IntStream.range(0, 3).forEach(member -> rig.report(SITES, member, 8));
        assertUnlimitedAfter(new ChangeLogicVersion().logicVersion(8), 2);
        assertUnlimitedAfter(new DefineInstrument().instrument(10), 2);
        assertUnlimitedAfter(new SetOrderLimits().instrument(7).maxParkedOrders(200), 1);
        assertUnlimitedAfter(new RemoveInstrument().instrument(8), 0);
    }

    private void assertUnlimitedAfter(final Command<?> command, final int expected) {
        assertThat(rig.send(OPERATOR, command)).noneMatch(event -> event.contains("REJECTED"));
        assertThat(rig.engine().venue().unlimitedInstruments()).isEqualTo(expected);
        assertThat(SnapshotCopy.of(rig.engine(), config).venue().unlimitedInstruments()).isEqualTo(expected);
    }
}
