package io.everbook.history.api;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The published OpenAPI description. Its validation is strict: a field that it does not list is a mismatch. */
final class OpenApi {
    final Map<String, Operation> operations = new LinkedHashMap<>();
    private final JsonObject document;

    /** An operation with its parameters by name. */
    record Operation(String method, String path, JsonObject node, Map<String, JsonObject> parameters) {
        String text(final String key) {
            return node.has(key) ? node.get(key).getAsString() : null;
        }

        boolean requires(final String name) {
            return parameters.containsKey(name) && parameters.get(name).has("required");
        }

        @Override
        public String toString() {
            return method + ' ' + path;
        }
    }

    OpenApi(final String yaml) {
        document = new Gson().toJsonTree(new Load(LoadSettings.builder().build()).loadFromString(yaml))
            .getAsJsonObject();
        at(document, "paths").asMap().forEach((path, item) -> item.getAsJsonObject().asMap().forEach((method, node) -> {
            final Operation operation =
                new Operation(method.toUpperCase(Locale.ROOT), path, resolve(node), new TreeMap<>());
            list(operation.node(), "parameters").stream().map(this::resolve)
                .forEach(each -> operation.parameters().put(each.get("name").getAsString(), each));
            operations.put(operation.text("operationId"), operation);
        }));
    }

    /** Returns the mismatches between a body and the response that an operation declares for a status. */
    List<String> mismatches(final Operation operation, final int status, final JsonElement body) {
        return mismatches(operation.toString(), at(operation.node(), "responses", status == 200 ? "200" : "default",
            "content", "application/json", "schema"), body);
    }

    private List<String> mismatches(final String path, final JsonElement declared, final JsonElement value) {
        if (declared == null) {
            return List.of(path + " is not described");
        }
        final JsonObject schema = resolve(declared);
        if (schema.has("oneOf")) {
            final List<List<String>> all =
                list(schema, "oneOf").stream().map(each -> mismatches(path, each, value)).toList();
            return Collections.frequency(all, List.of()) == 1 ? List.of() : List.of(all.toString());
        }
        if (!list(schema, "type").contains(new JsonPrimitive(type(value)))
            || schema.has("enum") && !list(schema, "enum").contains(value)
            || schema.has("pattern") && !value.getAsString().matches(schema.get("pattern").getAsString())) {
            return List.of(path + " is " + value + ", but must match " + schema);
        }
        final List<String> found = new ArrayList<>();
        if (value instanceof JsonObject object) {
            list(schema, "required").stream().filter(name -> !object.has(name.getAsString()))
                .forEach(name -> found.add(path + " lacks " + name));
            object.asMap().forEach((name, field) -> found.addAll(mismatches(path + '.' + name, schema.has("properties")
                ? at(schema, "properties").get(name) : schema.get("additionalProperties"), field)));
        } else if (value instanceof JsonArray array) {
            final List<JsonElement> first = list(schema, "prefixItems");
            for (int i = 0; i < array.size(); i++) {
                found.addAll(
                    mismatches(path + '.' + i, i < first.size() ? first.get(i) : schema.get("items"), array.get(i)));
            }
        }
        return found;
    }

    private static String type(final JsonElement value) {
        if (value instanceof JsonPrimitive simple && simple.isNumber()) {
            return simple.getAsBigDecimal().scale() == 0 ? "integer" : "number";
        }
        if (value instanceof JsonPrimitive simple) {
            return simple.isString() ? "string" : "boolean";
        }
        return value.isJsonNull() ? "null" : value.isJsonArray() ? "array" : "object";
    }

    /** Returns the values that a parameter may have; none if it is not an enumeration. */
    List<String> choices(final JsonObject parameter) {
        return list(at(parameter, "schema"), "enum").stream().map(JsonElement::getAsString).toList();
    }

    private static List<JsonElement> list(final JsonObject node, final String key) {
        return node.get(key) instanceof JsonArray array ? array.asList() : Stream.ofNullable(node.get(key)).toList();
    }

    private JsonObject at(final JsonObject from, final String... keys) {
        JsonObject node = from;
        for (final String key : keys) {
            node = resolve(Objects.requireNonNull(node.get(key), key));
        }
        return node;
    }

    private JsonObject resolve(final JsonElement node) {
        final JsonElement link = node.getAsJsonObject().get("$ref");
        return link == null ? node.getAsJsonObject() : at(document, link.getAsString().substring(2).split("/"));
    }
}
