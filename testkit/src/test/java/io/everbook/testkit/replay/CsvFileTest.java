package io.everbook.testkit.replay;

import io.everbook.api.EverbookException;
import io.everbook.cli.csv.OrderRow;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class CsvFileTest {
    private static final String HEADING = "msg_index,time,action,order_id,side,price,qty,expect_resting_id\n";
    private static final String PLAIN = HEADING + "0,1,NEW,1,S,5802300,5,\n1,2,IOC,2,B,5802300,3,1\n";
    private static final List<OrderRow> ROWS = List.of(
        new OrderRow(0, "1", OrderRow.Action.NEW, 1, Side.SELL, 5_802_300, 5, 0, null),
        new OrderRow(1, "2", OrderRow.Action.IOC, 2, Side.BUY, 5_802_300, 3, 1, null));

    @TempDir
    private Path directory;

    static Stream<String> spellings() {
        return Stream.of(PLAIN, "\uFEFF" + PLAIN, PLAIN.replace(',', ';'), PLAIN.replace(',', '\t'),
            PLAIN.replace(",", " | "), PLAIN.replace("\n", "\r\n"), PLAIN.replace('\n', '\r'), PLAIN.strip(),
            PLAIN.replaceAll("\\w+", "\"$0\""), PLAIN.toLowerCase(Locale.ROOT), PLAIN.replace("order_id", "Order ID"),
            "sep=,\n" + PLAIN, "\"Orders, by time\nand price\",,\n,,\n" + PLAIN, PLAIN.replace("\n", "\n\n,,,\n# x\n"),
            PLAIN + HEADING, PLAIN.replaceAll("(?m)^(\\w+),(.*)", "$2,$1"), PLAIN.replace("\n", ",\"a\"\"b,c\"\n"),
            PLAIN.replace("expect_resting_id", "hit"), PLAIN.replace(",expect_resting_id", ""),
            PLAIN.replace("5802300", "5.802300E+06"),
            PLAIN.replace("5802300", "\"5,802,300.00\""), PLAIN.replace("5802300", "5\u00a0802\u00a0300"));
    }

    @ParameterizedTest
    @MethodSource("spellings")
    void shouldGiveWhatTheCleanFileGives(final String text) throws IOException {
        assertThat(OrderRow.read(write(text))).isEqualTo(ROWS);
    }

    @Test
    void shouldKnowGzipAndUtf16ByTheirBytes() throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("orders")))) {
            out.write(("\uFEFF" + PLAIN).getBytes(StandardCharsets.UTF_16LE));
        }

        assertThat(OrderRow.read(directory.resolve("orders"))).isEqualTo(ROWS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "5802300,3|1.000,3|line 5, column price", "5802300,3|5.8E+06,3|line 5, column price",
        "5802300,3|99999999999999999999,3|line 5, column price", "5802300,3|5,802,300,3|line 5, column 9",
        "IOC|FOK|line 5, column action", ",S,|,,|line 4, column side", "0,5,|0|line 4, column qty",
        "qty|size|line 3: the header has no column qty", "expect_resting_id|Price|more than one column price",
        "IOC|\"IOC|line 5", "1,2,IOC|#REF!,2,IOC|line 5, column msg_index"})
    void shouldNameLineAndColumnOfWhatItWouldHaveToGuess(final String was, final String is, final String named)
        throws IOException {
        final Path file = write("Title\n\n" + PLAIN.replace(was, is));

        assertThatThrownBy(() -> OrderRow.read(file)).isInstanceOf(EverbookException.class).hasMessageContaining(named);
    }

    @Test
    void shouldRefuseAFileWithoutRows() {
        assertThatThrownBy(() -> OrderRow.read(write(""))).hasMessageContaining("the file is empty");
        assertThatThrownBy(() -> OrderRow.read(write(HEADING))).hasMessageContaining("has no rows");
    }

    @Test
    void shouldKeepAnEmptyBookAndPassOverNoDamagedOne() throws IOException {
        assertThat(BookRows.read(write("Book;;;\n;;;\n101;5;99;7;\n\n;;;\n")).size()).isEqualTo(2);
        assertThat(BookRows.read(write(",,,\n101,5,99,7\n")).size()).isEqualTo(2);
        assertThatThrownBy(() -> BookRows.read(write("1O1,5,99,7\n101,5,99,7\n")))
            .hasMessageContaining("line 1, column 1");
    }

    private Path write(final String text) throws IOException {
        return Files.writeString(directory.resolve("orders.csv"), text);
    }
}
