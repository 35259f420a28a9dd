package io.everbook.exchange;

import io.aeron.Aeron;
import io.everbook.api.Epoch;
import io.everbook.api.internal.Feature;
import io.everbook.client.compact.CommandPacker;
import io.everbook.site.inquiry.SystemSession;
import io.everbook.site.service.SiteResources;
import org.agrona.DirectBuffer;

/**
 * The connection of one participant's sessions to the log of this site. Its key is known to this process alone, so no
 * other site accepts it. Used by the thread of the {@link SiteAgent}.
 */
final class LocalConnection implements LocalSession.Link, AutoCloseable {
    private final SiteResources site;
    private final SystemSession session;
    private final CommandPacker packer;
    private int generation;
    private LocalSession.Binding binding;

    LocalConnection(final SiteResources site, final Aeron aeron, final int participant) {
        this.site = site;
        session = SystemSession.toOwnSite(site.config, aeron, site.state.localKey().credentials(participant));
        packer = new CommandPacker(
            site.config.engine().partition(), () -> Feature.COMPACT_BATCHES.isIn(site.state.logicVersion()));
        generation = site.state.standing().generation().number();
    }

    /** The connection outlasts an election, so that cancel-on-disconnect does not apply if this site wins it. */
    void poll(final long nowNs, final boolean leads) {
        if (generation != site.state.standing().generation().number()) {
            generation = site.state.standing().generation().number();
            session.close();
        }
        if (!session.poll(nowNs, leads) || session.leader() != site.config.member()) {
            binding = null;
        } else if (binding == null || binding.connection() != session.connection()
            || binding.epoch() != Epoch.of(generation, session.term())) {
            binding = new LocalSession.Binding(Epoch.of(generation, session.term()), session.connection());
        }
    }

    /** Returns null unless the connection leads to this site as the leader. */
    @Override
    public LocalSession.Binding binding() {
        return binding;
    }

    @Override
    public CommandPacker packer() {
        return packer;
    }

    @Override
    public boolean send(final DirectBuffer buffer, final int offset, final int length) {
        return session.send(buffer, offset, length);
    }

    @Override
    public long timeNs() {
        return site.clock.wallNs();
    }

    @Override
    public void close() {
        session.close();
    }
}
