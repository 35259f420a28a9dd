package io.everbook.testkit.fault.network;

/**
 * The device from which the relay reads packets and to which it writes them. Addresses refer to off-heap memory.
 */
interface Wire {
    /**
     * Reads one packet, if there is one.
     *
     * @param address to put it.
     * @param length  of the room there.
     * @return its length, or 0 if there is none.
     */
    int read(long address, int length);

    /**
     * Writes one packet.
     *
     * @param address of it.
     * @param length  of it.
     * @return whether it was taken.
     */
    boolean write(long address, int length);
}
