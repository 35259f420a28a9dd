package io.everbook.engine;

import io.everbook.api.ParticipantKey;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RecoverKeyEncoder;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** The engine is restored from a snapshot after every approval. */
class KeyRecoveryTest {
    private static final long SITES = 500;
    private static final String WAITS = "AWAITS_APPROVAL";
    private static final EngineConfig CONFIG =
        EngineConfig.builder().logicVersion(7).maxOrders(64).conclude().amongSites();

    private final EngineRig rig = new EngineRig(CONFIG).readyToTrade();

    KeyRecoveryTest() {
        rig.open(SITES, Genesis.SITES);
    }

    @Test
    void shouldNeedAMajorityForTheSameNameAndKey() {
        assertThat(List.of(approve(0, "alice", 1), approve(0, "alice", 1), approve(1, "alice", 2),
            approve(2, "bob", 1))).containsOnly(WAITS);
        assertThat(rig.engine().access().keys()).isEmpty();

        assertThat(approve(1, "alice", 1)).isEmpty();
        assertThat(approve(2, "alice", 1)).isEqualTo("ALREADY_DEFINED");
        assertThat(approve(2, "bob", 1)).isEqualTo("INVALID_COMBINATION");
        assertThat(approve(2, "auth", 3)).isEqualTo("INVALID_FIELD");
    }

    @Test
    void shouldEndTheLostKeyAndUseEachApprovalOnce() {
        approve(0, "alice", 1);
        approve(1, "alice", 1);
        rig.open(600, 1, rig.engine().access().keys().get(0).id());
        rig.logon(600, EngineRig.OPERATOR);
        assertThat(rig.engine().connectionOf(EngineRig.OPERATOR)).isEqualTo(600);

        approve(1, "alice", 2);
        approve(2, "alice", 2);

        assertThat(rig.engine().isOpen(600)).isFalse();
        assertThat(approve(2, "alice", 1)).isEqualTo(WAITS);
        assertThat(rig.engine().access().keys()).extracting(ParticipantKey::proof).containsExactly(proof(2));
    }

    @Test
    void shouldForgetAnApprovalAfterAnHourAndInANewGeneration() {
        approve(0, "alice", 1);
        rig.time(TimeUnit.MINUTES.toNanos(61));
        assertThat(approve(1, "alice", 1)).isEqualTo(WAITS);
        rig.generation(0, 35, false);
        assertThat(approve(2, "alice", 1)).isEqualTo(WAITS);
    }

    private static String proof(final int key) {
        return "ed25519:%064d".formatted(key);
    }

    private String approve(final int member, final String name, final int key) {
        final RecoverKeyEncoder approval = new RecoverKeyEncoder();
        rig.command.setMemory(0, 512, (byte) 0);
        approval.wrapAndApplyHeader(rig.command, 0, new MessageHeaderEncoder())
            .member(member).members(3).name(name).proof(proof(key)).header().partition(1);
        final String events = String.join(" ", rig.raw(SITES, approval.limit()));
        rig.engine(SnapshotCopy.of(rig.engine(), CONFIG));
        return events.substring(events.lastIndexOf(' ') + 1);
    }
}
