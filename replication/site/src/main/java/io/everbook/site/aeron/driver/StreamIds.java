package io.everbook.site.aeron.driver;

/** Ids of the inquiry streams that the media driver treats specially. */
public final class StreamIds {
    /** Requests to a site's inquiry port. */
    public static final int INQUIRY = 20;
    /** Responses to the status requests with which a site monitors its peers. */
    public static final int PEER_STATUS = 22;

    private StreamIds() {
    }
}
