package io.everbook.site.config;

import java.util.ArrayList;
import java.util.List;

/** The keys that the configuration reference lists under one heading. A class fills it in its static initialiser. */
public final class KeyTable {
    private final String heading;
    private final ConfigKey.Kind kind;
    private final List<ConfigKey<?>> keys = new ArrayList<>();

    /** Creates a table of keys that have no kind. */
    public KeyTable(final String heading) {
        this(heading, null);
    }

    /** Creates a table of a site's keys, which have the given kind unless they state another. */
    public KeyTable(final String heading, final ConfigKey.Kind kind) {
        this.heading = heading;
        this.kind = kind;
    }

    /** Declares a key. The description is in Markdown, with links relative to the configuration reference. */
    public <T> ConfigKey<T> add(final String name, final ValueType<T> type, final String description) {
        final ConfigKey<T> key = new ConfigKey<>(name, type, kind, description);
        keys.add(key);
        return key;
    }

    /** Returns the heading in the configuration reference. */
    public String heading() {
        return heading;
    }

    /** Returns the keys in the order of their declaration. */
    public List<ConfigKey<?>> keys() {
        return List.copyOf(keys);
    }
}
