package io.everbook.journal;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RecordsOfFileTest {
    private final List<String> warnings = new ArrayList<>();
    private final RecordsOfFile records = new RecordsOfFile(10, warnings::add);

    @Test
    void shouldWarnOnceAndRefuseWhatTheIndexHasNoNumberFor() {
        records.begin(6);
        records.next();
        assertThat(warnings).isEmpty();
        for (int i = 8; i <= 10; i++) {
            records.next();
        }
        assertThat(warnings).singleElement().asString().contains("8 of at most 10");
        assertThatThrownBy(records::next).hasMessageContaining("full").hasMessageContaining("HOURLY");

        records.begin(0);
        records.next();
    }
}
