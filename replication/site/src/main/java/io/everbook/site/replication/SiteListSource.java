package io.everbook.site.replication;

import io.everbook.site.protocol.SiteIds;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.Map;

/** The replication agent's view of the list of sites, which can change while the agent runs. */
public interface SiteListSource {
    /** The list in force. */
    SiteIds current();

    /** Where the other sites receive beacons, by id. Includes removed sites and those on offered lists. */
    Map<Integer, String> endpoints();

    /** Writes the list as a message to the start of a buffer, and returns its length. */
    int encode(MutableDirectBuffer buffer);

    /** Offers a list to the state machine. Returns false unless the bytes are a list signed by the cluster secret. */
    boolean onList(DirectBuffer buffer, int offset, int length);
}
