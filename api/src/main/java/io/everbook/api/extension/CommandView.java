package io.everbook.api.extension;

/** An extension's command while it is decided. */
public interface CommandView {
    /** {@return the command type} */
    int type();

    /** {@return the id of the sending session} */
    int session();

    /** {@return the id of an account that the sender may act for, or 0} */
    int account();

    /** {@return the id of a listed instrument, which need not be the extension's, or 0} */
    int instrument();

    /**
     * Reads a value, which the engine has not validated.
     *
     * @param index its index: below 32, or below 56 in an administrative command.
     * @return the value, or 0 if the sender did not set it.
     */
    long value(int index);
}
