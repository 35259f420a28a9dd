package io.everbook.client;

import io.aeron.Aeron;
import io.aeron.Publication;

/**
 * A publication to one site's ingress, which the media driver creates asynchronously. It is used only by the client's
 * thread.
 */
final class IngressStream implements AutoCloseable {
    static final String CHANNEL = "aeron:udp?term-length=256k|alias=everbook-ingress";

    private final Aeron aeron;
    private final long registration;
    private Publication publication;

    IngressStream(final Aeron aeron, final Publication publication) {
        this.aeron = aeron;
        this.publication = publication;
        registration = publication.registrationId();
    }

    IngressStream(final Aeron aeron, final String channel, final String endpoint, final int stream) {
        this.aeron = aeron;
        registration = aeron.asyncAddExclusivePublication(channel + "|endpoint=" + endpoint, stream);
    }

    /** Obtains the publication once it exists. Throws an exception if the driver has refused it. */
    void poll() {
        if (null == publication) {
            publication = aeron.getExclusivePublication(registration);
        }
    }

    /** Returns the publication if it is connected, otherwise null. */
    Publication connected() {
        return null != publication && publication.isConnected() ? publication : null;
    }

    @Override
    public void close() {
        if (!aeron.isClosed()) {
            aeron.asyncRemovePublication(registration);
        }
    }
}
