package io.everbook.site.state;

import io.everbook.engine.access.IndexedList;
import io.everbook.engine.directory.Names;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Presents the engine's immutable list of names as a map, without copying it. */
final class NameMap extends AbstractMap<Integer, String> {
    private final IndexedList<Names.Entry> entries;

    NameMap(final List<Names.Entry> names) {
        entries = IndexedList.from(names, Names.Entry::id);
    }

    @Override
    public String get(final Object key) {
        final Names.Entry entry = key instanceof Integer id ? entries.find(id) : null;
        return entry == null ? null : entry.name();
    }

    @Override
    public Set<Entry<Integer, String>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<Integer, String>> iterator() {
                return entries.stream().map(entry -> Map.entry(entry.id(), entry.name())).iterator();
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }
}
