package io.everbook.client.link;

import org.agrona.DirectBuffer;

/** A client's transport to the inquiry ports of all sites. No method blocks. It is used only by the client's thread. */
public interface InquiryLink extends AutoCloseable {
    /** Returns the number of sites. The other methods identify a site by its index, from 0. */
    int sites();

    /** Returns the member id of the site at an index. */
    int member(int site);

    /** Sends an encoded request to a site. Returns false if it cannot be sent now. */
    boolean send(int site, DirectBuffer buffer, int offset, int length);

    /** Returns the channel for responses, or null while its port is not known. */
    byte[] responseChannel();

    /** Returns the stream id for responses. */
    int responseStream();

    /** Receives responses. */
    int poll(Listener listener);

    /** Switches to another response port, so that responses to earlier requests no longer arrive. */
    default void renew() {
    }

    @Override
    void close();

    /** Receives response messages. */
    @FunctionalInterface
    interface Listener {
        /** One or more messages have arrived. */
        void onMessage(DirectBuffer buffer, int offset, int length);
    }
}
