package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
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

    /** A stream can have several names, which differ in the update speed or in the symbol. */
    private record Format(String name, boolean isCombined, Encoding encoding) {
        Format(final Streams.Subscription subscription, final WebSocketConnection socket) {
            this(subscription.name(), socket.isCombined(), new Encoding(subscription.alias(), socket.usesMicros()));
        }
    }

    private record Encoding(String alias, boolean usesMicros) {
        String of(final JsonElement event) {
            return Json.text(alias == null ? event : renamed(event, alias), usesMicros);
        }
    }

    MarketStream(final FanOut fanOut, final String kind) {
        this.fanOut = fanOut;
        this.kind = kind;
    }

    static String combined(final String name, final String event) {
        return "{\"stream\":\"" + name + "\",\"data\":" + event + '}';
    }

    /** Returns a copy of an event with another symbol. Its arrays are shared. */
    private static JsonObject renamed(final JsonElement event, final String symbol) {
        final JsonObject copy = new JsonObject();
        event.getAsJsonObject().asMap()
            .forEach((key, value) -> copy.add(key, value.isJsonObject() ? renamed(value, symbol) : value));
        return copy.has("s") ? Json.with(copy, "s", symbol) : copy;
    }

    void add(final WebSocketConnection socket, final Streams.Subscription subscription) {
        topics.computeIfAbsent(new Format(subscription, socket), format -> fanOut.newTopic("bookTicker".equals(kind)))
            .add(socket.writer());
    }

    void remove(final WebSocketConnection socket, final Streams.Subscription subscription) {
        topics.get(new Format(subscription, socket)).remove(socket.writer());
        topics.values().removeIf(FanOut.Topic::isEmpty);
    }

    boolean isEmpty() {
        return topics.isEmpty();
    }

    /** Returns null if the stream is not sampled. */
    Sampler sampler(final Symbol symbol, final long nowMs) {
        return samplers.computeIfAbsent(symbol.id(), id -> Sampler.of(kind, nowMs));
    }

    void publish(final JsonElement event) {
        final Map<Encoding, String> texts = new HashMap<>();
        topics.forEach((format, topic) -> {
            final String text = texts.computeIfAbsent(format.encoding(), encoding -> encoding.of(event));
            topic.publish(format.isCombined() ? combined(format.name(), text) : text);
        });
    }
}
