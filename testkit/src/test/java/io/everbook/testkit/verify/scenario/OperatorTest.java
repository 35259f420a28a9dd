package io.everbook.testkit.verify.scenario;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class OperatorTest {
    @ParameterizedTest
    @ValueSource(strings = {
        "{\"refused\":\"beta is not ready: lagging behind the leader\"}",
        "{\"refused\":\"beta is not ready: catching up with the leader\"}",
        "the switchover to member 1 was refused: lagging behind the leader",
        "the switchover to member 1 was refused: it has not caught up"})
    void shouldExcuseASwitchoverWhoseTargetLags(final String message) {
        assertThat(Operator.isRefusalForLag(message)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "{\"refused\":\"the leader, alpha, did not complete the switchover; see its log for the reason\"}",
        "{\"refused\":\"no site reports that it is the leader\"}",
        "{\"refused\":\"beta is not ready: no leader\"}",
        "the switchover to member 1 was refused: it does not respond"})
    void shouldNotExcuseAnyOtherFailedSwitchover(final String message) {
        assertThat(Operator.isRefusalForLag(message)).isFalse();
    }
}
