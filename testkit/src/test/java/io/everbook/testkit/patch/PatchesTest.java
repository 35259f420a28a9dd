package io.everbook.testkit.patch;

import io.everbook.testkit.patch.Samples.Counter;
import io.everbook.testkit.patch.Samples.Hooks;
import io.everbook.testkit.patch.Samples.Loaded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class PatchesTest {
    private static final String NESTED = Samples.class.getName() + "$";

    @Test
    void shouldReplaceResultsAndSkipMethods() {
        new Patches(List.of(patch("Counter", "add", "onlyEven"), patch("Counter", "times", "plusArguments"))).install();
        final Counter counter = new Counter();
        counter.add(3);
        counter.add(4);

        assertThat(counter.times(10, 2)).isEqualTo(4 * 10 * 2 + 4 + 10 + 2);
    }

    @ParameterizedTest
    @CsvSource({"Counter, subtract, onlyEven, 0 methods subtract", "Counter, add, plusArguments, 0 methods add",
        "Counter, times, otherArguments, 0 methods times", "Counter, add, missing, 0 static methods missing",
        "Missing, add, onlyEven, Missing"})
    void shouldRefuseAPatchThatDoesNotFit(final String type, final String method, final String hook, final String why) {
        assertThatThrownBy(() -> new Patches(List.of(patch(type, method, hook))))
            .isInstanceOf(LinkageError.class).hasMessageContaining(why);
    }

    @Test
    void shouldRefuseToPatchAClassThatIsInUse() {
        new Loaded().add(1);

        assertThatThrownBy(new Patches(List.of(patch("Loaded", "add", "onlyEven")))::install)
            .isInstanceOf(LinkageError.class).hasMessageContaining("before their classes are loaded");
    }

    @Test
    void shouldReportAMissingMemberAsAnError() {
        assertThatThrownBy(() -> Internals.field(new Loaded(), "sum")).isInstanceOf(LinkageError.class);
        assertThatThrownBy(() -> Internals.call(new Loaded(), "times")).isInstanceOf(LinkageError.class);
        assertThatThrownBy(() -> Internals.call(new Loaded(), "add")).isInstanceOf(LinkageError.class);
    }

    private static MethodPatch patch(final String type, final String method, final String hook) {
        return new MethodPatch(NESTED + type, method, Hooks.class, hook);
    }
}
