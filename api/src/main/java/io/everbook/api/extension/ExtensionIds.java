package io.everbook.api.extension;

/** Computes the ids under which an extension's accounts and orders appear in events and statements. */
public final class ExtensionIds {
    /** The number of internal accounts of each extension. */
    public static final int ACCOUNTS = 100;
    /** The number of the fund: the only internal account that a Transfer can name. It is never below zero. */
    public static final int FUND = 0;

    private static final int OPERATOR_SESSION = 1;
    private static final long ORDER_MARKER = 0xFFFFL << 48;

    private ExtensionIds() {
    }

    /**
     * Returns the id of an internal account.
     *
     * @param extension the extension id.
     * @param number the account's number within the extension, from 0 to 99.
     * @return a negative account id, such as -102 for number 2 of extension 1.
     */
    public static int account(final int extension, final int number) {
        return -(extension * ACCOUNTS + number);
    }

    /**
     * Finds the owner of an internal account.
     *
     * @param account any account id.
     * @return the extension id, or 0 if the account is not an extension's.
     */
    public static int extensionOfAccount(final int account) {
        return Math.max(0, -(account / ACCOUNTS));
    }

    /**
     * Returns the upper half of the client order id of a requested order. The lower half makes the id unique.
     *
     * @param extension the extension id.
     * @param tag the tag of the request.
     * @return the upper half.
     */
    public static long clientIdHigh(final int extension, final int tag) {
        return ORDER_MARKER | (long) extension << Integer.SIZE | tag;
    }

    /**
     * Checks whether an extension requested an order that the operator's session owns.
     *
     * @param session the session that owns the order.
     * @param clientIdHigh the upper half of the client order id.
     * @return true for such an order, including a side of an off-book trade; false in a customer's session.
     */
    public static boolean isRequested(final int session, final long clientIdHigh) {
        return session == OPERATOR_SESSION && (clientIdHigh & ORDER_MARKER) == ORDER_MARKER;
    }

    /**
     * Finds the extension that requested an order of the operator session. Other sessions can choose any id.
     *
     * @param clientIdHigh the upper half of the client order id.
     * @return the extension id.
     */
    public static int extensionOfOrder(final long clientIdHigh) {
        return (char) (clientIdHigh >>> Integer.SIZE);
    }

    /**
     * Reads the tag of an order of the operator session.
     *
     * @param clientIdHigh the upper half of the client order id.
     * @return the tag of the request.
     */
    public static int tagOfOrder(final long clientIdHigh) {
        return (int) clientIdHigh;
    }
}
