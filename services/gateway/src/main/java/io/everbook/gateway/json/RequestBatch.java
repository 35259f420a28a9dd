package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Carries out the parts of a batch like requests of their own, in their order, and responds with all their results and
 * errors. It is used only by the gateway's thread.
 */
final class RequestBatch {
    private final ApiRequest call;
    private final List<Part> parts = new ArrayList<>();
    private int unanswered;

    /**
     * Reads a parameter that is a JSON array.
     *
     * @param valueName the parameter of a part that each element is; null if the elements are objects of parameters.
     */
    RequestBatch(final ApiRequest call, final String name, final int most, final String valueName) {
        this.call = call;
        final JsonArray elements = parse(name, call.params.text(name));
        if (elements.isEmpty() || elements.size() > most) {
            throw Params.malformed(name, "has " + elements.size() + " elements, but must have 1 to " + most);
        }
        final String symbol = valueName == null ? null : call.params.text("symbol");
        call.params.requireAllRead();
        for (final JsonElement element : elements) {
            final Part part = new Part();
            if (valueName == null && element instanceof JsonObject fields) {
                part.params.putAll(fields);
            } else if (valueName != null && element.isJsonPrimitive()) {
                part.params.put("symbol", symbol);
                part.params.put(valueName, element.getAsString());
            } else {
                throw Params.malformed(name, "must be an array of " + (valueName == null ? "objects" : "ids"));
            }
            parts.add(part);
        }
    }

    private static JsonArray parse(final String name, final String text) {
        final UniqueNamesReader reader = new UniqueNamesReader(text);
        try {
            if (reader.parse() instanceof JsonArray elements) {
                reader.requireUniqueNames();
                return elements;
            }
        } catch (final JsonParseException ex) {
            throw Params.malformed(name, "is not valid JSON");
        }
        throw Params.malformed(name, "must be a JSON array");
    }

    int size() {
        return parts.size();
    }

    void send(final Consumer<ApiRequest> handler) {
        unanswered = parts.size();
        parts.forEach(part -> part.attempt(() -> handler.accept(part)));
    }

    private final class Part extends ApiRequest {
        private JsonElement result;

        private Part() {
            super(call);
        }

        @Override
        String apiKey() {
            return customer.apiKey();
        }

        @Override
        String signed() {
            return call.signed();
        }

        @Override
        WebSocketConnection socket() {
            return call.socket();
        }

        @Override
        boolean usesMicros() {
            return call.usesMicros();
        }

        @Override
        void respond(final int status, final JsonElement body) {
            result = body;
            if (--unanswered == 0) {
                // The metrics have counted the parts.
                call.kind = null;
                call.reply(Json.array(parts.stream().map(part -> part.result)));
            }
        }
    }
}
