package io.everbook.engine.table;

import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.freeze.SavedPieces;
import org.agrona.BitUtil;

import java.util.Arrays;

/**
 * An array of references that grows by pages, like {@link LongTable}. Entries that were never set are null. It is the
 * place for objects whose number grows with the state, because a {@link Freeze} copies an entry only when
 * {@link #get} next returns it. An entry must therefore not be changed through a reference from an earlier command,
 * unless the state holds that reference. Not thread-safe.
 *
 * @param <T> the type of an entry.
 */
public final class ObjectTable<T> implements Freeze.Table {
    private static final int PAGE_SHIFT = 13;
    private static final int PAGE_LENGTH = 1 << PAGE_SHIFT;
    private static final Object[] EMPTY = {};
    /** A frozen table keeps only this many copies, so that they do not lengthen garbage collections. */
    private static final int KEPT_COPIES = 1 << 12;
    private static final Object NO_ENTRY = new Object();

    private transient Object[][] pages = {EMPTY};
    /** The first page, or an empty one while entries must be saved. */
    private transient Object[] first = EMPTY;
    private transient SavedPieces saved;
    private transient Frozen frozen;
    private int size;

    /** {@return one more than the highest index that was set} */
    public int size() {
        return size;
    }

    /** {@return an entry, or null} The index must not be negative. */
    @SuppressWarnings("unchecked")
    public T get(final int index) {
        return (T) (index < first.length ? first[index] : getPaged(index));
    }

    private Object getPaged(final int index) {
        if (index >= size) {
            return null;
        } else if (frozen != null) {
            return frozen.get(index);
        }
        save(index);
        return entry(pages, index);
    }

    private static Object entry(final Object[][] pages, final int index) {
        final Object[] page = pages[index >>> PAGE_SHIFT];
        return page != null && index % PAGE_LENGTH < page.length ? page[index % PAGE_LENGTH] : null;
    }

    private void save(final int index) {
        if (saved != null) {
            saved = saved.save(index);
            first = saved == null ? pages[0] : EMPTY;
        }
    }

    /** Sets an entry, which may be null. */
    public void set(final int index, final T entry) {
        save(index);
        final int number = index >>> PAGE_SHIFT;
        if (number >= pages.length) {
            pages = Arrays.copyOf(pages, 2 * number);
        }
        if (number == 0 && index >= pages[0].length) {
            pages[0] = Arrays.copyOf(pages[0], BitUtil.findNextPositivePowerOfTwo(index + 1));
            first = saved == null ? pages[0] : EMPTY;
        } else if (pages[number] == null) {
            pages[number] = new Object[PAGE_LENGTH];
        }
        pages[number][index % PAGE_LENGTH] = entry;
        size = Math.max(size, index + 1);
    }

    @Override
    public void freezeInto(final Object copy, final Freeze freeze) {
        final ObjectTable<?> table = (ObjectTable<?>) copy;
        table.first = EMPTY;
        if (size > 0) {
            table.frozen = new Frozen(freeze, pages.clone(), size, saved);
            saved = table.frozen.pieces;
            first = EMPTY;
        }
    }

    /** The entries as they were at a freeze. */
    private static final class Frozen {
        private final SavedPieces pieces;
        private final Freeze freeze;
        private final Object[][] live;
        private final int mask;
        private Object[] copies;
        private int[] indexes;

        Frozen(final Freeze freeze, final Object[][] live, final int size, final SavedPieces earlier) {
            this.freeze = freeze;
            this.live = live;
            mask = BitUtil.findNextPositivePowerOfTwo(Math.min(size, KEPT_COPIES)) - 1;
            pieces = new SavedPieces(freeze, size, this::copy, earlier);
        }

        private Object copy(final int index) {
            final Object entry = entry(live, index);
            return entry == null ? NO_ENTRY : freeze.copyLate(entry);
        }

        Object get(final int index) {
            if (copies == null) {
                copies = new Object[mask + 1];
                indexes = new int[mask + 1];
            }
            final int place = index & mask;
            if (copies[place] == null || indexes[place] != index) {
                final Object own = pieces.saved(index) == null ? copy(index) : null;
                final Object engines = pieces.saved(index);
                copies[place] = engines == null ? own : engines;
                indexes[place] = index;
            }
            return copies[place] == NO_ENTRY ? null : copies[place];
        }
    }
}
