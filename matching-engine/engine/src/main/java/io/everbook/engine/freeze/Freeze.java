package io.everbook.engine.freeze;

import io.everbook.api.EverbookException;
import org.agrona.UnsafeApi;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes a read-only copy of the engine's state, which another thread can read while the engine continues (design rule
 * 9). Small objects are copied at once, field by field, so a new field cannot be forgotten. Large data lives in
 * {@link Table tables}, which copy a piece only before they change it.
 *
 * <p>Records, enums, strings and {@link Shared} objects are not copied. A {@code transient} field stays null or 0 in
 * the copy, and marks what a snapshot does not need, such as an index.
 *
 * <p>The engine's thread calls {@link #copy}. One other thread then calls {@link #complete}, reads the copy, and calls
 * {@link #end}. The engine never waits for that thread.
 */
public final class Freeze {
    private static final int EXPECTED_OBJECTS = 512;

    private final Map<Object, Object> copies;
    /** The freeze that an object is copied late for, or null. */
    private final Freeze root;
    private final List<Runnable> completions = new ArrayList<>(0);
    private final List<Runnable> releases = new ArrayList<>(0);
    private volatile Freeze earlier;
    private volatile boolean isEnded;
    private volatile Throwable failure;

    /** An object with transient fields that it passes to its copy itself. */
    public interface Table {
        /** Completes a copy whose other fields are set. It is called on the engine's thread. */
        void freezeInto(Object copy, Freeze freeze);
    }

    /** An object that needs no copy, because nothing that a snapshot reads of it ever changes. */
    public interface Shared {
    }

    /** Begins a freeze. The earlier one of the same state may be null, or may not have ended yet. */
    public Freeze(final Freeze earlier) {
        this(null, EXPECTED_OBJECTS);
        this.earlier = earlier == null || earlier.isOver() ? null : earlier;
    }

    private Freeze(final Freeze root, final int objects) {
        this.root = root;
        copies = new IdentityHashMap<>(objects);
    }

    /** Copies an object and all that it refers to. */
    @SuppressWarnings("unchecked")
    public <T> T copy(final T object) {
        if (object == null || Fields.of(object.getClass()).areShared()) {
            return object;
        }
        final Object known = root == null ? null : root.copies.get(object);
        final Object copy = known != null ? known : copies.get(object);
        return (T) (copy != null ? copy : copyNew(object));
    }

    /** Copies an entry of a table after the freeze began. Either thread may call it. */
    public <T> T copyLate(final T entry) {
        return new Freeze(this, Long.BYTES).copy(entry);
    }

    private Object copyNew(final Object object) {
        final Fields fields = Fields.of(object.getClass());
        if (object instanceof Collection<?> elements) {
            final Collection<Object> copy = object instanceof List ? new ArrayList<>() : new ArrayDeque<>();
            copies.put(object, copy);
            elements.forEach(element -> copy.add(copy(element)));
            return copy;
        }
        final Object copy = fields.copyValues(object);
        copies.put(object, copy);
        if (copy instanceof Object[] elements) {
            for (int i = 0; i < elements.length; i++) {
                elements[i] = copy(elements[i]);
            }
        }
        for (final long offset : fields.references()) {
            UnsafeApi.putReference(copy, offset, copy(UnsafeApi.getReference(object, offset)));
        }
        if (object instanceof Table table) {
            if (root != null) {
                throw new IllegalStateException("an entry of a table refers to a " + object.getClass().getName()
                    + ", which cannot be copied late: make that field transient");
            }
            table.freezeInto(copy, this);
        }
        return copy;
    }

    /** Adds a step to {@link #complete}. The steps of an object's fields run before its own. */
    public void onComplete(final Runnable step) {
        completions.add(step);
    }

    /** Adds a step to {@link #end}. */
    public void onEnd(final Runnable step) {
        releases.add(step);
    }

    /** Makes the copy readable. The cost grows with the state. */
    public void complete() {
        completions.forEach(Runnable::run);
        completions.clear();
    }

    /** Gives the freeze up, so that a lack of memory for it does not stop the engine. */
    public void fail(final Throwable cause) {
        failure = cause;
        final Freeze before = earlier;
        if (before != null) {
            before.fail(cause);
        }
    }

    /** Throws if the engine has changed something that it could not copy. Call it after reading the copy. */
    public void requireIntact() {
        UnsafeApi.loadFence();
        if (failure != null) {
            throw new EverbookException("the state could not be copied: " + failure, failure);
        }
    }

    /** Releases the copy, which must not be read again. */
    public void end() {
        if (!isEnded) {
            isEnded = true;
            releases.forEach(Runnable::run);
            releases.clear();
            completions.clear();
        }
    }

    /** Whether the engine may change what this freeze and all earlier ones share with it. */
    boolean isOver() {
        final Freeze before = earlier;
        if (before != null && before.isOver()) {
            earlier = null;
        }
        return (isEnded || failure != null) && earlier == null;
    }

    /** Whether this freeze alone needs no more copies. */
    boolean isDone() {
        return isEnded || failure != null;
    }
}
