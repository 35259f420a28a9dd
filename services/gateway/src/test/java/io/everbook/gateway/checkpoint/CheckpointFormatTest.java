package io.everbook.gateway.checkpoint;

import io.everbook.gateway.fix.FixAcceptor;
import io.everbook.gateway.futures.FuturesRoutes;
import io.everbook.gateway.history.HistoryQueries;
import io.everbook.gateway.json.JsonServer;
import io.everbook.gateway.json.JsonSettings;
import io.everbook.gateway.proxy.Cors;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.transport.GatewayContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The keys of a checkpoint are the names of record components, so an innocent rename would lose stored data.
 */
class CheckpointFormatTest {
    private final List<String> lines = new ArrayList<>();
    private final Map<Class<?>, String> seen = new HashMap<>();

    @Test
    void shouldKeepEveryStoredKey(@TempDir final Path directory) throws IOException {
        final ExchangeView venue = new ExchangeView(Map.of(), 1);
        final GatewayContext gateway = new GatewayContext(venue, null, null, () -> null, text -> { }, null);
        new FixAcceptor(gateway, null, null, directory, 1).close();
        try (HistoryQueries queries = new HistoryQueries(venue, null, null, text -> { })) {
            final JsonSettings settings = new JsonSettings(0, 0, 0, new Cors(List.of()), () -> 0);
            FuturesRoutes.add(new JsonServer(gateway, settings, queries).shared(), gateway, queries);
        }
        venue.parts().forEach(part -> describe(part.name(), part.type()));
        final Path actual = Files.write(Path.of("target", "checkpoint-keys.txt"), lines);

        try (InputStream expected = getClass().getResourceAsStream("checkpoint-keys.txt")) {
            assertThat(lines).as("convert older checkpoints on reading, then copy %s to the resources", actual)
                .containsExactlyInAnyOrderElementsOf(new String(expected.readAllBytes(), UTF_8).lines().toList());
        }
    }

    private void describe(final String key, final Type type) {
        if (type instanceof ParameterizedType collection) {
            final Type[] arguments = collection.getActualTypeArguments();
            describe(key + "[]", arguments[arguments.length - 1]);
            return;
        }
        final Class<?> plain = (Class<?>) type;
        if (!plain.isRecord()) {
            final boolean isOwnEnum = plain.isEnum() && plain.getName().startsWith("io.everbook.gateway");
            lines.add(key + ": " + (isOwnEnum ? Arrays.toString(plain.getEnumConstants()) : plain.getSimpleName()));
        } else if (seen.putIfAbsent(plain, key) != null) {
            lines.add(key + ": as " + seen.get(plain));
        } else {
            Stream.of(plain.getRecordComponents())
                .forEach(component -> describe(key + '.' + component.getName(), component.getGenericType()));
        }
    }
}
