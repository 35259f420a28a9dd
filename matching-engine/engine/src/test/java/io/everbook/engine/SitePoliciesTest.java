package io.everbook.engine;

import io.everbook.api.AllocationPolicy;
import io.everbook.api.ChangePolicy;
import io.everbook.api.EverbookException;
import io.everbook.engine.rules.Rule;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.EngineRig.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * What sites tell of their policies, and a change that depends on it (POL-1).
 */
class SitePoliciesTest {
    private static final long SITES = 500;
    private static final EngineConfig BOTH = config().laterFees("NEW", (rate, notional) -> 1).conclude();

    private final EngineRig rig = rigOf(BOTH);

    @Test
    @Rule("POL-1")
    void shouldChangeWhereEverySiteHasThePolicy() {
        assertThat(change("NEW")).endsWith("UNKNOWN_TEMPLATE");
        for (int member = 0; member < 3; member++) {
            rig.report(SITES, member, 2);
        }
        for (int member = 0; member < 3; member++) {
            tell(rig, member, BOTH);
            assertThat(change("NEWER")).endsWith("INVALID_FIELD");
            if (member < 2) {
                assertThat(change("NEW")).endsWith("LOGIC_VERSION_UNSUPPORTED");
            }
            rig.engine(SnapshotCopy.of(rig.engine(), BOTH.amongSites()));
        }
        assertThat(change("NEW")).endsWith("FEES NEW");
        assertThat(change("OLD")).endsWith("FEES OLD");
        rig.engine(SnapshotCopy.of(rig.engine(), BOTH.amongSites()));
    }

    @Test
    void shouldDecideTheSameWhateverThisSiteRegisters() {
        final EngineRig other = rigOf(config().conclude());
        for (int member = 0; member < 2; member++) {
            assertThat(other.send(OPERATOR, new ChangePolicy().fees("NEW"))).containsExactly(change("NEW"));
            tell(rig, member, BOTH);
            tell(other, member, BOTH);
            assertThat(other.engine().fullHash()).isEqualTo(rig.engine().fullHash());
        }
        tell(other, 2, BOTH);
        assertThatThrownBy(() -> other.send(OPERATOR, new ChangePolicy().fees("NEW")))
            .isInstanceOf(EverbookException.class).hasMessageContaining("registers no FEES policy 'NEW'");
    }

    @Test
    void shouldPassOverPoliciesWhereRulesAreOlder() {
        final EngineRig older = rigOf(EngineConfig.defaults().beginningWith(1));
        final EngineRig same = rigOf(EngineConfig.defaults().beginningWith(1));
        older.report(SITES, 0, 2);
        same.report(SITES, 0, 2, 77);
        assertThat(same.engine().fullHash()).isNotZero();
        assertThat(same.send(OPERATOR, new ChangePolicy().fees("NEW")).get(0)).endsWith("UNKNOWN_TEMPLATE");
        older.send(OPERATOR, new ChangePolicy().fees("NEW"));
        assertThat(same.engine().fullHash()).isEqualTo(older.engine().fullHash());
    }

    @Test
    void shouldHashPoliciesOfAKindApart() {
        final AllocationPolicy allocation = (quantity, lotSize, minAllocation, shown, count, shares) -> { };
        final EngineConfig config = EngineConfig.builder().logicVersion(1).laterFees("SAME", (rate, notional) -> 1)
            .allocation("FIRST", allocation).laterAllocation("SAME", allocation).conclude();
        assertThat(config.policyHashes()).hasSize(4).doesNotHaveDuplicates().doesNotContain(0);
        assertThat(EngineConfig.defaults().beginningWith(1).policyHashes()).isEmpty();
    }

    private static void tell(final EngineRig rig, final int member, final EngineConfig config) {
        config.policyHashes().forEach(policy -> assertThat(rig.report(SITES, member, 2, policy)).isEmpty());
    }

    private static EngineRig rigOf(final EngineConfig config) {
        final EngineRig rig = new EngineRig(config.amongSites()).readyToTrade();
        rig.open(SITES, Genesis.SITES);
        return rig;
    }

    private static EngineConfig.Builder config() {
        return EngineConfig.builder().logicVersion(2).fees("OLD", (rate, notional) -> 2);
    }

    private String change(final String name) {
        final List<String> events = rig.send(OPERATOR, new ChangePolicy().fees(name));
        assertThat(events).hasSize(1);
        return events.get(0);
    }
}
