package io.everbook.engine;

import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.api.Remark;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class MemoTest {
    private static final byte[] MEMO = {'a', 'b', 'c'};

    @Test
    @Rule("MEM-1")
    void shouldDecideACommandWithAMemoAsOneWithout() {
        final EngineRig with = rig(5);
        final EngineRig without = rig(5);

        assertThat(with.send(101, EngineRig.limit(1, Side.BUY, 100, 10).memo(MEMO)))
            .isEqualTo(without.send(101, EngineRig.limit(1, Side.BUY, 100, 10)));
        assertThat(with.send(101, new Remark().memo(MEMO))).singleElement().asString().doesNotContain("REJECTED");
        assertThat(with.engine().businessHash()).isEqualTo(without.engine().businessHash());
        assertThat(with.sendAs(101, 101, 2, new Remark().memo(new byte[] {'a', 'b', 'd'})).get(0))
            .endsWith("SEQUENCE_REUSED");
    }

    @Test
    @Rule("MEM-1")
    void shouldTakeNoneBeforeLogicVersion5NorOnWhatNoTraderSends() {
        assertThat(rig(4).send(101, EngineRig.cancel(1).memo(MEMO)).get(0)).endsWith("MESSAGE_TOO_LONG");
        assertThat(rig(4).send(101, new Remark()).get(0)).endsWith("UNKNOWN_TEMPLATE");
        assertThat(rig(5).send(EngineRig.OPERATOR, new DefineParticipant().participant(9).memo(MEMO)).get(0))
            .endsWith("MESSAGE_TOO_LONG");
        assertThatThrownBy(() -> new Remark().memo(new byte[453])).hasMessageContaining("at most 452 bytes");
    }

    @Test
    void shouldGiveTheRightToTheJournalFromLogicVersion5On() {
        final DefineKey key =
            new DefineKey().participant(10).name("all").proof("ed25519:" + "1".repeat(64)).rights(KeyRight.JOURNAL);

        assertThat(rig(4).send(EngineRig.OPERATOR, key)).anyMatch(event -> event.endsWith("INVALID_FIELD"));
        assertThat(rig(5).send(EngineRig.OPERATOR, key)).noneMatch(event -> event.endsWith("INVALID_FIELD"));
        assertThat(ParticipantKey.configured(10).has(KeyRight.JOURNAL)).isFalse();
    }

    private static EngineRig rig(final int logicVersion) {
        return new EngineRig(EngineConfig.builder().logicVersion(logicVersion).conclude().amongSites()).readyToTrade();
    }
}
