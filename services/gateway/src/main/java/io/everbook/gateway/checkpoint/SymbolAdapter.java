package io.everbook.gateway.checkpoint;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import io.everbook.gateway.state.Symbol;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Writes each symbol of a document once, and its index after that. A symbol that is read gets its configured name. */
final class SymbolAdapter extends TypeAdapter<Symbol> {
    private static final TypeAdapter<Symbol> WHOLE = new Gson().getAdapter(Symbol.class);

    private final Map<Symbol, Integer> written = new HashMap<>();
    private final List<Symbol> read = new ArrayList<>();
    private final UnaryOperator<Symbol> naming;

    SymbolAdapter(final UnaryOperator<Symbol> naming) {
        this.naming = naming;
    }

    @Override
    public void write(final JsonWriter out, final Symbol symbol) throws IOException {
        final Integer index = written.putIfAbsent(symbol, written.size());
        if (index == null) {
            WHOLE.write(out, symbol);
        } else {
            out.value(index);
        }
    }

    @Override
    public Symbol read(final JsonReader in) throws IOException {
        if (in.peek() == JsonToken.NUMBER) {
            return read.get(in.nextInt());
        }
        read.add(naming.apply(WHOLE.read(in)));
        return read.get(read.size() - 1);
    }
}
