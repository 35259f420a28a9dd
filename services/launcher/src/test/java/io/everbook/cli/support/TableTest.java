package io.everbook.cli.support;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TableTest {
    private final Table table = new Table("site", ">lag", "ready");

    @Test
    void shouldAlignByTheWidestCell() {
        table.row(Table.Tone.GOOD, "azure-singapore", 12_345, "yes");
        table.row(Table.Tone.BAD, "aws", null, "");

        assertThat(table.take(false)).containsExactly(
            "site               lag  ready",
            "azure-singapore  12345  yes",
            "aws                  -");
    }

    @Test
    void shouldColourWholeRowsAndLetNoTextSteerTheTerminal() {
        table.take(true);
        table.row(Table.Tone.BAD, "\u001b[2J", 1, "a\nb");

        assertThat(table.take(true)).containsExactly("\u001b[31m\ufffd[2J    1  a\ufffdb\u001b[0m");
    }
}
