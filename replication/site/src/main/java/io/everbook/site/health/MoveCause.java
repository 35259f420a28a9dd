package io.everbook.site.health;

/**
 * The cause of a switchover. It is stored in the top byte of the switchover's id, from which every member learns it.
 * That byte is 0 in an operator's request, and in every switchover of an older release.
 */
enum MoveCause {
    /** An operator has chosen the leader. */
    OPERATOR,
    /** The leader is slow, or its clock is wrong. */
    FAULT,
    /** Another member is a better leader. */
    RETURN,
    /** The last switchover has made the service worse. */
    UNDO;

    private static final int SHIFT = Long.SIZE - Byte.SIZE;

    /** Returns the id of a switchover with this cause, given a positive number. */
    long id(final int number) {
        return (long) ordinal() << SHIFT | number;
    }

    /** An unknown cause counts as an operator's, which no member undoes. */
    static MoveCause of(final long id) {
        final int code = (int) (id >>> SHIFT);
        return code < values().length ? values()[code] : OPERATOR;
    }
}
