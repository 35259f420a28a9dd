package io.everbook.jmh;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class FloorsTest {
    @Test
    void shouldAllowOnlyTheBaselineToAllocate() {
        assertThat(faults(20, 0)).isEmpty();
        assertThat(faults(20, 1)).singleElement().asString().startsWith("Embedded.commands batch allocates 1.0");
    }

    @Test
    void shouldReportABenchmarkFarBelowItsBaseline() {
        assertThat(faults(1, 0)).singleElement().asString().startsWith("Embedded.commands batch has 0.01 of the");
    }

    private static List<String> faults(final double embeddedRate, final double embeddedBytes) {
        final Floors floors = new Floors(true);
        floors.add("Orders.messages exchange-core", 100, 80);
        floors.add("Orders.messages core", 250, 0);
        floors.add("Orders.messages front-door", 70, 0);
        floors.add("Embedded.commands single", 20, 0);
        floors.add("Embedded.commands batch", embeddedRate, embeddedBytes);
        return floors.faults();
    }
}
