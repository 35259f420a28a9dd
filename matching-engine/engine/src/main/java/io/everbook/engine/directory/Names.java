package io.everbook.engine.directory;

import io.everbook.api.NameSyntax;
import io.everbook.engine.access.IndexedList;
import io.everbook.engine.table.Groups;
import io.everbook.engine.table.Hasher;
import io.everbook.engine.table.LongIndex;
import io.everbook.engine.table.ObjectTable;
import io.everbook.engine.table.Words;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.SetNameDecoder;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The names of one kind of object (NAM-1, NAM-2). Both look-ups take constant time. */
public final class Names {
    /** The most assets that can have a name. The number of other objects is itself limited. */
    public static final int MAX_ASSETS = 65_536;

    private final NameKind kind;
    private final ObjectTable<Entry> rows = new ObjectTable<>();
    private final transient LongIndex byId = new LongIndex();
    private final transient Groups byHash = new Groups();
    private IndexedList<Entry> all = IndexedList.from(List.of(), Entry::id);
    private int count;
    private long changes;

    /** An object and its name. */
    public record Entry(int id, String name, long hash) {
    }

    Names(final NameKind kind) {
        this.kind = kind;
    }

    /** {@return the number of names} */
    public int count() {
        return count;
    }

    private int idAt(final int row) {
        return rows.get(row).id;
    }

    /** {@return all names by ascending id; immutable, and not copied} */
    public List<Entry> all() {
        return all;
    }

    /** {@return the name of an object, or null} */
    public String nameOf(final int id) {
        final int row = byId.find(id);
        return row == LongIndex.MISSING ? null : rows.get(row).name;
    }

    /** {@return the object that has a name in any of its spellings, or 0} */
    public int idOf(final String name) {
        final String key = NameSyntax.key(kind, name);
        for (int row = byHash.first(hash(key)); row != Groups.NONE; row = byHash.next(row)) {
            if (NameSyntax.key(kind, rows.get(row).name).equals(key)) {
                return idAt(row);
            }
        }
        return 0;
    }

    /** Sets a name that no other object has, or removes the name if the new one is empty. */
    public void set(final int id, final String name) {
        remove(id);
        if (!name.isEmpty()) {
            put(count++, new Entry(id, name, hash(NameSyntax.key(kind, name))));
            all = all.with(id, rows.get(count - 1));
            changes++;
        }
    }

    /** Removes an object's name, and returns whether it had one. */
    public boolean remove(final int id) {
        final int row = byId.find(id);
        if (row == LongIndex.MISSING) {
            return false;
        }
        take(row);
        all = all.without(id);
        if (row != --count) {
            put(row, take(count));
        }
        changes++;
        return true;
    }

    private void put(final int row, final Entry entry) {
        rows.set(row, entry);
        byId.put(entry.id, row);
        byHash.add(entry.hash, row);
    }

    private Entry take(final int row) {
        final Entry entry = rows.get(row);
        rows.set(row, null);
        byId.remove(entry.id);
        byHash.remove(entry.hash, row);
        return entry;
    }

    private static long hash(final String key) {
        final Hasher hasher = new Hasher();
        Words.writeText(hasher::add, key);
        return hasher.value();
    }

    long changes() {
        return changes;
    }

    void write(final LongConsumer out) {
        out.accept(count);
        for (int row = 0; row < count; row++) {
            out.accept(idAt(row));
            Words.writeText(out, rows.get(row).name);
        }
    }

    void read(final LongSupplier in) {
        for (long left = in.getAsLong(); left > 0; left--) {
            set(Words.within("a name's id", in, 1, Integer.MAX_VALUE),
                Words.text("a name", in, SetNameDecoder.nameLength()));
        }
    }
}
