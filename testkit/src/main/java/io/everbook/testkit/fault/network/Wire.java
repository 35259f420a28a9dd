package io.everbook.testkit.fault.network;

/** The device from which the relay reads packets and to which it writes them. Addresses refer to off-heap memory. */
interface Wire {
    /**
     * Reads one packet, if there is one.
     *
     * @param address the address of the buffer.
     * @param length the capacity of the buffer.
     * @return its length, or 0 if there is none.
     */
    int read(long address, int length);

    /**
     * Writes one packet.
     *
     * @param address the address of the buffer.
     * @param length the length in bytes.
     * @return whether it was accepted for sending.
     */
    boolean write(long address, int length);
}
