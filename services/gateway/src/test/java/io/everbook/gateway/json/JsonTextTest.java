package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class JsonTextTest {
    @Test
    void shouldWriteWhatGsonWrites() {
        final JsonObject tree = JsonParser.parseString("{'a':[[],{},null,true,-1,1.5e300,'']}").getAsJsonObject();
        IntStream.range(0, 0x2100).mapToObj(Character::toString).forEach(text -> tree.addProperty('k' + text, text));

        assertThat(Json.text(tree, false)).isEqualTo(tree.toString());
    }

    @Test
    void shouldEncodeAPartOnceForEachTimeUnit() {
        final AtomicInteger builds = new AtomicInteger();
        final JsonElement part = JsonText.encodedOnce(() -> Json.array(Json.timeMs(builds.incrementAndGet())));

        assertThat(Json.text(Json.array(part, part), false)).isEqualTo("[[1],[1]]");
        assertThat(Json.text(Json.array(part, part), true)).isEqualTo("[[2000],[2000]]");
    }
}
