package io.everbook.engine;

import io.everbook.api.Command;
import io.everbook.protocol.Reason;
import io.everbook.venue.Venue;
import io.everbook.venue.VenueLink;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A site's engine without a journal, as a venue sees it. Several threads may use it. */
public final class VenueRig {
    private static final EngineConfig CONFIG = EngineConfig.builder().maxOrders(64).maxInstruments(2).maxSessions(4)
        .logicVersion(MatchingEngine.LOGIC_VERSION).conclude().amongSites();

    private final EngineRig rig;
    private int commandsLeft = Integer.MAX_VALUE;

    /** Starts an engine with small limits. */
    public VenueRig() {
        rig = new EngineRig(CONFIG).time(1_900_000_000_000_000_000L);
        logOn(EngineRig.OPERATOR, null);
    }

    /** {@return the engine that the commands go to} */
    public MatchingEngine engine() {
        return rig.engine();
    }

    /** Replaces the engine with one that is restored from its snapshot. */
    public void restart() {
        rig.engine(SnapshotCopy.of(engine(), CONFIG));
    }

    /**
     * Logs a session on, with one of its firm's keys or without.
     *
     * @param session the session
     * @param key the key's name, or null
     */
    public void logOn(final int session, final String key) {
        final int firm = engine().participantOf(session);
        rig.open(session, firm, key == null ? 0 : engine().venue().key(firm, key).id());
        rig.logon(session, session);
    }

    /**
     * Makes one send fail after this many more commands.
     *
     * @param commands the number of commands that succeed
     */
    public void interruptAfter(final int commands) {
        commandsLeft = commands;
    }

    /**
     * Sends a command.
     *
     * @param session the session
     * @param command the command
     * @return the outcome
     */
    public synchronized Reason send(final int session, final Command<?> command) {
        if (commandsLeft-- == 0) {
            throw new IllegalStateException("interrupted");
        }
        return rig.send(session, command).stream().filter(event -> event.contains(" REJECTED "))
            .map(event -> Reason.valueOf(event.substring(event.lastIndexOf(' ') + 1))).findFirst().orElse(Reason.NONE);
    }

    private synchronized DefinitionPage page(final long cursor) {
        return new DefinitionPage(engine(), cursor);
    }

    /**
     * {@return the venue as a session that is logged on sees it}
     *
     * @param session the session
     */
    public Venue venue(final int session) {
        return Venue.over(new VenueLink() {
            @Override
            public List<byte[]> pages() {
                return Stream.iterate(page(0), Objects::nonNull, last -> last.next() == 0 ? null : page(last.next()))
                    .map(DefinitionPage::bytes).toList();
            }

            @Override
            public int session() {
                return session;
            }

            @Override
            public List<Reason> send(final List<Command<?>> commands) {
                return commands.stream().map(command -> VenueRig.this.send(session, command)).toList();
            }
        });
    }
}
