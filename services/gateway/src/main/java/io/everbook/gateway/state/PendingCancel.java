package io.everbook.gateway.state;

import io.everbook.protocol.EndReason;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Keeps the request of a pending cancel in its order's attributes, because the reports of the result repeat some of its
 * fields. The tags are outside the range that a memo can set. The order keeps them after it has closed.
 */
public final class PendingCancel {
    /** The attribute that marks the order. Those after it hold the kept fields. */
    private static final int MARK = 9080;
    private static final int[] KEPT = {Memo.CL_ORD_ID, Memo.ORIG_CL_ORD_ID, Memo.ROUTING};

    private PendingCancel() {
    }

    /** Whether a cancel of the order is pending, or was when the order closed. */
    public static boolean isMarked(final Order order) {
        return order.terms().attribute(MARK) != null;
    }

    /** Returns the request that has cancelled an order after a wait; null if the order has not ended in that way. */
    public static Memo completed(final Order order) {
        return order.ended() == EndReason.REQUESTED && isMarked(order) ? request(order) : null;
    }

    /** Returns the kept fields of the request, which are empty if the order is not marked. */
    public static Memo request(final Order order) {
        final Memo request = new Memo();
        for (int i = 0; i < KEPT.length; i++) {
            request.add(KEPT[i], order.terms().attribute(MARK + 1 + i));
        }
        return request;
    }

    static Order mark(final Order order, final Memo request) {
        final OrderTerms terms = order.terms();
        final Memo attributes = new Memo(terms.attributes()).add(MARK, 1);
        for (int i = 0; i < KEPT.length; i++) {
            attributes.add(MARK + 1 + i, request.get(KEPT[i]));
        }
        return order.with(terms.renamed(terms.name(), terms.clientId(), new String(attributes.bytes(), ISO_8859_1)),
            order.leaves(), order.stage(), order.changedNs());
    }
}
