package io.everbook.engine;

import io.everbook.api.ChangeLogicVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class InitialLogicVersionTest {
    private static final long SITES = 500;
    private static final long CLIENT = 501;

    private final EngineRig rig = new EngineRig(VersionedEngine.create(EngineConfig.defaults().amongSites(), 7));

    @BeforeEach
    void openTheSitesConnection() {
        rig.open(SITES, Genesis.SITES);
    }

    @ParameterizedTest
    @CsvSource({"7, 7, 7", "7, 8, 7", "7, 4, 4", "7, 1, 1", "7, 0, 1", "6, 7, 1"})
    void shouldChooseTheVersionWhenTheLastMemberReports(final int oldest, final int requested, final int expected) {
        rig.reportInitial(SITES, 0, oldest, requested);
        rig.reportInitial(SITES, 2, 8, requested);
        assertThat(rig.engine().firstReports()).isEqualTo(0b101);
        assertThat(rig.engine().logicVersion()).isOne();

        assertThat(rig.reportInitial(SITES, 1, 8, requested))
            .isEqualTo(expected == 1 ? List.of() : List.of("0 LOGIC #0 " + expected));
        assertThat(rig.engine().firstReports()).isEqualTo(-1);
        assertThat(rig.engine().logicVersion()).isEqualTo(expected);

        reportAll();
        assertThat(rig.engine().logicVersion()).isEqualTo(expected);
    }

    @Test
    void shouldNotRaiseAnExchangeThatHasDecidedACommand() {
        logOn();
        assertThat(change(2)).endsWith("LOGIC_VERSION_UNSUPPORTED");
        assertThat(rig.engine().firstReports()).isEqualTo(-1);

        reportAll();

        assertThat(rig.engine().logicVersion()).isOne();
    }

    @Test
    void shouldConfirmVersionsThatAreAlreadyInForce() {
        reportAll();
        logOn();

        for (int version = 2; version <= 7; version++) {
            assertThat(change(version)).isEqualTo("1 LOGIC #" + (version - 1) + " 7");
        }
        assertThat(change(1)).endsWith("INVALID_FIELD");
        assertThat(change(8)).endsWith("LOGIC_VERSION_UNSUPPORTED");
    }

    private void reportAll() {
        for (int member = 0; member < 3; member++) {
            rig.reportInitial(SITES, member, 7, 7);
        }
    }

    private void logOn() {
        rig.open(CLIENT, Genesis.OPERATOR_PARTICIPANT);
        rig.logon(CLIENT, EngineRig.OPERATOR);
    }

    private String change(final int version) {
        return rig.send(EngineRig.OPERATOR, new ChangeLogicVersion().logicVersion(version)).get(0);
    }

    @Test
    void shouldNotCreateAnEngineWithoutALogicVersion() {
        assertThatThrownBy(() -> MatchingEngine.create(EngineConfig.defaults().amongSites()))
            .hasMessageContaining("names no logicVersion");
        assertThat(MatchingEngine.create(EngineConfig.defaults().beginningWith(1)).logicVersion()).isOne();
    }
}
