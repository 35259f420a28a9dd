package io.everbook.cli.support;

import com.google.gson.JsonParser;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class JsonTest {
    private record Ids(long id, long[] more) {
    }

    @Test
    void shouldWriteAsTextWhatADoubleWouldRound() {
        assertThat(Report.toJson(List.of((1L << 53) - 1, 1L << 53, -(1L << 53), 0.5)))
            .isEqualTo("[9007199254740991,\"9007199254740992\",\"-9007199254740992\",0.5]");
        assertThat(Json.withNulls(new Ids(Long.MIN_VALUE, new long[] {7, Long.MAX_VALUE})))
            .isEqualTo("{\"id\":\"-9223372036854775808\",\"more\":[7,\"9223372036854775807\"]}");
    }

    @Test
    void shouldEscapeWhatATerminalWouldObeyAndKeepItsMeaning() {
        final String text = "a\u009b2J\u202e" + Character.toString(0xE0041);

        assertThat(Report.toJson(text)).matches("\\p{Print}+");
        assertThat(JsonParser.parseString(Report.toJson(text)).getAsString()).isEqualTo(text);
    }
}
