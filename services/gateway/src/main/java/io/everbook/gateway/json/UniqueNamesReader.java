package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonSyntaxException;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.everbook.gateway.state.Memo;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** Parses one WebSocket request, and notes a name that an object repeats, of which Gson keeps only the last value. */
final class UniqueNamesReader extends JsonReader {
    private final Deque<Set<String>> names = new ArrayDeque<>();
    private String repeated;

    UniqueNamesReader(final String text) {
        super(new StringReader(text));
    }

    JsonElement parse() {
        final JsonElement value = JsonParser.parseReader(this);
        try {
            if (peek() != JsonToken.END_DOCUMENT) {
                throw new JsonSyntaxException("text follows the value");
            }
            return value;
        } catch (final IOException ex) {
            throw new JsonSyntaxException(ex);
        }
    }

    /** This is a separate step, so that the error response can have the request's id. */
    void requireUniqueNames() {
        if (repeated != null) {
            throw Params.malformed(Memo.printable(repeated), "was sent twice");
        }
    }

    @Override
    public void beginObject() throws IOException {
        super.beginObject();
        names.push(new HashSet<>());
    }

    @Override
    public String nextName() throws IOException {
        final String name = super.nextName();
        repeated = names.element().add(name) ? repeated : name;
        return name;
    }

    @Override
    public void endObject() throws IOException {
        super.endObject();
        names.pop();
    }
}
