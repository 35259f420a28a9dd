package io.everbook.engine.book;

/**
 * Circular doubly linked lists of rows, with their links in two fields of a {@link SlotRows}. The caller keeps the
 * first row of each list, which is {@link OrderSlab#NONE} for an empty one.
 */
final class SlotRings {
    static final int FIELDS = 2;

    private static final int NONE = OrderSlab.NONE;

    private final SlotRows rows;
    private final int firstField;

    SlotRings(final SlotRows rows, final int firstField) {
        this.rows = rows;
        this.firstField = firstField;
    }

    /** Appends a row and returns the list's first. */
    int append(final int first, final int row) {
        final int head = first == NONE ? row : first;
        link(first == NONE ? row : previous(first), row);
        link(row, head);
        return head;
    }

    /** Removes a row and returns the list's first. */
    int remove(final int first, final int row) {
        final int next = next(row);
        link(previous(row), next);
        final int successor = next == row ? NONE : next;
        return first == row ? successor : first;
    }

    int after(final int first, final int row) {
        final int next = next(row);
        return next == first ? NONE : next;
    }

    private int next(final int row) {
        return rows.get(row, firstField);
    }

    private int previous(final int row) {
        return rows.get(row, firstField + 1);
    }

    private void link(final int earlier, final int later) {
        rows.set(earlier, firstField, later);
        rows.set(later, firstField + 1, earlier);
    }
}
