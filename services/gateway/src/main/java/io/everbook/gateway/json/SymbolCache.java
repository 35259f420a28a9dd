package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import io.everbook.gateway.state.Symbol;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.function.Supplier;

/**
 * Keeps the encoded JSON of each symbol, so that a list of all symbols encodes only those that have changed. It is used
 * only by the gateway's thread.
 */
final class SymbolCache {
    private final Int2ObjectHashMap<Entry> entries = new Int2ObjectHashMap<>();

    private record Entry(Symbol symbol, Object version, JsonElement json) {
    }

    /** The version must differ whenever the content does. The result must be encoded before the next record. */
    JsonElement get(final Symbol symbol, final Object version, final Supplier<JsonElement> content) {
        Entry entry = entries.get(symbol.id());
        if (entry == null || !entry.symbol().equals(symbol) || !entry.version().equals(version)) {
            entry = new Entry(symbol, version, JsonText.encodedOnce(content));
            entries.put(symbol.id(), entry);
        }
        return entry.json();
    }
}
