package io.everbook.testkit.verify;

import io.everbook.engine.FaultyEngine;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class InjectedBugTest {
    @Test
    void shouldHaveAPlantForEveryFaultyEngine() {
        final List<String> bugs = Stream.of(InjectedBug.values()).map(Enum::name).toList();

        assertThat(bugs).containsAll(Stream.of(FaultyEngine.values()).map(Enum::name).toList());
        assertThat(Stream.of(InjectedBug.values())).allMatch(bug -> InjectedBug.of(bug.label()) == bug);
    }
}
