package io.everbook.testkit.verify.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * An immutable list that grows at its end and shares its beginning. Logs and journals are such lists, so a message or a
 * backup holds one by a single reference, and a power cut replaces one by a prefix.
 */
final class Chain<T> {
    final int length;
    final T last;
    private final Chain<T> before;

    private Chain(final Chain<T> before, final T last) {
        this.before = before;
        this.last = last;
        length = before == null ? 0 : before.length + 1;
    }

    /** An empty list, whose last element is a placeholder. */
    static <T> Chain<T> empty(final T placeholder) {
        return new Chain<>(null, placeholder);
    }

    Chain<T> append(final T element) {
        return new Chain<>(this, element);
    }

    Chain<T> prefix(final long maxLength) {
        Chain<T> prefix = this;
        while (prefix.length > maxLength) {
            prefix = prefix.before;
        }
        return prefix;
    }

    /** The elements that follow a prefix of that length, in order. */
    List<T> after(final long prefixLength) {
        final List<T> elements = new ArrayList<>();
        for (Chain<T> at = this; at.length > prefixLength; at = at.before) {
            elements.add(at.last);
        }
        Collections.reverse(elements);
        return elements;
    }
}
