package io.everbook.publish;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.everbook.api.EverbookException;
import io.everbook.client.connection.Mtu;
import io.everbook.site.aeron.validation.ResponseChannels;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * The publication for one requester's responses, so that its back-pressure affects no other requester. It never blocks:
 * a message that cannot be sent at once is dropped and must be requested again. Not thread safe.
 */
final class ResponsePublication implements AutoCloseable {
    private static final int TRIES = 3;
    private static final String PARAMETERS = "term-length=256k";

    private final Aeron aeron;
    private final long registrationId;
    private ExclusivePublication publication;

    /**
     * Starts adding the publication.
     *
     * @throws EverbookException if responses must not be sent to the address.
     */
    ResponsePublication(final Aeron aeron, final ReturnAddress address, final String source) {
        this.aeron = aeron;
        registrationId = aeron.asyncAddExclusivePublication(checked(address, source), address.stream());
    }

    private static String checked(final ReturnAddress address, final String source) {
        final boolean isLocal = CommonContext.IPC_CHANNEL.equals(source) && ChannelUri.parse(address.channel()).isIpc()
            && Streams.ipcAnswers(address.stream()) == address.stream();
        return isLocal ? "aeron:ipc?" + PARAMETERS
            : ResponseChannels.reduce(address.channel(), address.stream()) + "|" + PARAMETERS
                + Mtu.requestedBy(address.channel());
    }

    boolean isConnected() {
        if (publication == null) {
            publication = aeron.getExclusivePublication(registrationId);
        }
        return publication != null && publication.isConnected();
    }

    /** Whether so many bytes can be sent at once. */
    boolean hasRoom(final int length) {
        return isConnected() && publication.availableWindow() >= length;
    }

    /** Returns whether the message was sent. */
    boolean send(final DirectBuffer buffer, final int offset, final int length) {
        long result = Publication.ADMIN_ACTION;
        for (int i = 0; i < TRIES && result == Publication.ADMIN_ACTION && isConnected(); i++) {
            result = publication.offer(buffer, offset, length);
        }
        return result > 0;
    }

    @Override
    public void close() {
        if (publication == null) {
            aeron.asyncRemovePublication(registrationId);
        } else {
            CloseHelper.quietClose(publication);
        }
    }
}
