package io.everbook.cli.admin;

import io.everbook.api.Command;
import io.everbook.protocol.Reason;
import io.everbook.site.query.StateClient;
import io.everbook.venue.VenueLink;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import picocli.CommandLine.Mixin;

/** A mixin that links a venue to a cluster. It logs on only when there is a command to send. */
final class RemoteVenue implements VenueLink, AutoCloseable {
    @Mixin
    private SiteOptions sites;

    @Mixin
    private OperatorOptions person;

    private StateClient state;
    private OperatorSession session;

    void defaultReason(final String reason) {
        person.defaultReason(reason);
    }

    @Override
    public List<byte[]> pages() {
        if (state == null) {
            state = sites.state(person.credentials());
        }
        final List<byte[]> pages = new ArrayList<>();
        long cursor = 0;
        do {
            if (session != null) {
                session.keepAlive();
                state.require(session.sequence());
            }
            final StateClient.Page page = state.page("venue", "", cursor);
            pages.add(page.bytes());
            cursor = page.next();
        } while (cursor != 0);
        return pages;
    }

    @Override
    public int session() {
        return person.session();
    }

    @Override
    public List<Reason> send(final List<Command<?>> commands) {
        if (session == null) {
            session = person.logOn(sites.client());
        }
        return session.sendAll(commands);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(session, state);
    }
}
