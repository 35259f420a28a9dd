package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.stream.FanOut;

import java.util.HashMap;
import java.util.Map;

/**
 * The subscribers of one market data stream, grouped by the format in which they receive it. It is used only by the
 * gateway's thread.
 */
final class MarketStream {
    private final Map<Format, FanOut.Topic> topics = new HashMap<>();
    private final Map<Integer, Sampler> samplers = new HashMap<>();
    private final FanOut fanOut;
    private final String kind;

    /** A stream can have several names, which differ in the update speed or in a former symbol. */
    private record Format(String name, boolean isCombined, boolean usesMicros) {
        Format(final String name, final WebSocketConnection socket) {
            this(name, socket.isCombined(), socket.usesMicros());
        }
    }

    MarketStream(final FanOut fanOut, final String kind) {
        this.fanOut = fanOut;
        this.kind = kind;
    }

    void add(final WebSocketConnection socket, final String name) {
        topics.computeIfAbsent(new Format(name, socket), format -> fanOut.newTopic()).subscribers().add(socket);
    }

    void remove(final WebSocketConnection socket, final String name) {
        topics.get(new Format(name, socket)).subscribers().remove(socket);
        topics.values().removeIf(topic -> topic.subscribers().isEmpty());
    }

    boolean isEmpty() {
        return topics.isEmpty();
    }

    /** Returns null if the stream is not sampled. */
    Sampler sampler(final Symbol symbol, final long nowMs) {
        return samplers.computeIfAbsent(symbol.id(), id -> Sampler.of(kind, nowMs));
    }

    void publish(final JsonElement event) {
        final String[] texts = new String[2];
        topics.forEach((format, topic) -> {
            final int unit = format.usesMicros() ? 1 : 0;
            if (texts[unit] == null) {
                texts[unit] = Json.text(event, format.usesMicros());
            }
            topic.publish(format.isCombined()
                ? "{\"stream\":\"" + format.name() + "\",\"data\":" + texts[unit] + '}' : texts[unit]);
        });
    }

    void flushToSubscribers() {
        topics.values().forEach(FanOut.Topic::flushToSubscribers);
    }
}
