package io.everbook.site.replication;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.Map;

/**
 * The list of the sites, which may change while the courier runs.
 */
public interface Listing {
    /** {@return a higher one for each change} */
    int number();

    /** {@return where the other sites hear beacons, by id} */
    Map<Integer, String> endpoints();

    /** Writes it as a message, to the beginning of a buffer; gives the length. */
    int encode(MutableDirectBuffer buffer);

    /** Takes a newer one; false if the bytes are no list by the sites' secret. */
    boolean hear(DirectBuffer buffer, int offset, int length);
}
