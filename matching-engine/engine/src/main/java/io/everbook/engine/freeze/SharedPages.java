package io.everbook.engine.freeze;

import io.everbook.api.internal.NotInlined;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * The pages of a table on the heap, each an array. A {@link Freeze} shares them with its copy, and the table replaces
 * a shared page by a clone before it writes to it. Not thread-safe.
 *
 * @param <P> the type of a page.
 */
public final class SharedPages<P> implements Freeze.Table {
    private static final Object[] NONE = {};

    private final transient UnaryOperator<P> cloner;
    private transient P[] pages;
    /** The same pages, with null for those that may be shared. */
    private transient Object[] writable = NONE;
    private transient Freeze freeze;

    public SharedPages(final P[] noPages, final UnaryOperator<P> cloner) {
        this.pages = noPages;
        this.cloner = cloner;
    }

    /** {@return a page for reading, or null} */
    public P get(final long number) {
        return number < pages.length ? pages[(int) number] : null;
    }

    /** {@return the pages for reading, until one is added} A table that keeps this array saves a load and a cast. */
    public P[] all() {
        return pages;
    }

    /** {@return a page for writing, or null} It may be another array than the one that was read before. */
    @SuppressWarnings("unchecked")
    public P edit(final int number) {
        final Object page = number < writable.length ? writable[number] : null;
        return page != null ? (P) page : unshare(number);
    }

    @NotInlined
    private P unshare(final int number) {
        final P page = get(number);
        if (freeze != null && freeze.isOver()) {
            freeze = null;
        }
        return page == null ? null : put(number, freeze == null ? page : cloneOrFail(page));
    }

    private P cloneOrFail(final P page) {
        try {
            return cloner.apply(page);
        } catch (final OutOfMemoryError ex) {
            freeze.fail(ex);
            return page;
        }
    }

    /** Sets a page that is not shared, or null, and returns it. */
    public P put(final int number, final P page) {
        share(number, page);
        writable[number] = page;
        return page;
    }

    /** Sets a page that may be shared, or null. */
    public void share(final int number, final P page) {
        if (number >= pages.length) {
            pages = Arrays.copyOf(pages, Math.max(2 * number, 1));
            writable = Arrays.copyOf(writable, pages.length);
        }
        pages[number] = page;
        writable[number] = null;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void freezeInto(final Object copy, final Freeze by) {
        ((SharedPages<P>) copy).pages = pages.length == 0 ? pages : pages.clone();
        Arrays.fill(writable, null);
        freeze = by;
    }
}
