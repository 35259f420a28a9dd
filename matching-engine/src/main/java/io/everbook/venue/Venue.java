package io.everbook.venue;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Feature;
import io.everbook.api.internal.Internal;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.session.Operator;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Compares an exchange with a {@link VenueFile}, applies the file, or exports one.
 *
 * <pre>{@code
 * Venue.of(exchange).apply(VenueFile.read(Path.of("venue.yaml")));
 * }</pre>
 *
 * <p>A venue keeps no record of earlier calls: each one reads the exchange's definitions. A second apply therefore
 * changes nothing, and an interrupted one continues. An apply never lifts a halt or a kill switch, does not restore
 * a revoked key, and removes only what the file declares as removed.
 *
 * <p>Call the methods on the thread that may use the exchange. If the exchange runs on its own thread, use
 * {@link EmbeddedExchange#call}; other commands wait meanwhile.
 */
public final class Venue {
    private final VenueLink link;
    private boolean resumesWithdrawals;

    private Venue(final VenueLink link) {
        this.link = link;
    }

    /**
     * Returns the venue of an exchange, which is changed through the operator's session 1.
     *
     * @param exchange the exchange.
     * @return its venue.
     */
    public static Venue of(final EmbeddedExchange exchange) {
        return of(exchange, Operator.SESSION);
    }

    /**
     * Returns the venue of an exchange, which is changed through the given session.
     *
     * @param exchange the exchange.
     * @param session a session with the roles MARKET_OPS and SYSTEM.
     * @return its venue.
     */
    public static Venue of(final EmbeddedExchange exchange, final int session) {
        return new Venue(new EmbeddedLink(exchange, session));
    }

    /**
     * Returns the venue of a remote exchange.
     *
     * @param link the access to the exchange.
     * @return its venue.
     * @hidden
     */
    @Internal
    public static Venue over(final VenueLink link) {
        return new Venue(link);
    }

    /**
     * Sets whether a file's withdrawal limit replaces a limit of 0. By default such a suspension stays in force.
     *
     * @param resume true to lift suspensions.
     * @return this venue.
     */
    public Venue resumeWithdrawals(final boolean resume) {
        resumesWithdrawals = resume;
        return this;
    }

    /**
     * Checks a file and compares it with the exchange, without changing anything.
     *
     * @param file the file.
     * @return what an apply would do.
     * @throws VenueFileException if the file has errors or asks for an impossible change.
     */
    public VenuePlan plan(final VenueFile file) {
        return new PlanWriter(compare(file, Instant.now())).write();
    }

    /**
     * Makes the exchange match a file. If there is anything to do, this logs the session on, which fences an earlier
     * logon of that session.
     *
     * @param file the file.
     * @return what was done.
     * @throws VenueFileException if the file has errors or asks for an impossible change; nothing is changed.
     * @throws EverbookException if the exchange rejects a command; the commands before it stay in force.
     */
    public VenueResult apply(final VenueFile file) {
        return apply(file, plan -> { }, Duration.ZERO);
    }

    /**
     * Applies a file, possibly together with a second person.
     *
     * @param file the file.
     * @param onPlan receives the plan before the first command is sent.
     * @param approvalWait how long to wait for each approval.
     * @return what was done.
     * @hidden
     */
    @Internal
    public VenueResult apply(final VenueFile file, final Consumer<VenuePlan> onPlan, final Duration approvalWait) {
        final Instant now = Instant.now();
        final Difference first = compare(file, now);
        onPlan.accept(new PlanWriter(first).write());
        return new Applier(link, () -> compareAgain(file, now)).run(first, approvalWait);
    }

    /** {@return the text of a venue file with the exchange's definitions, which contains no private key or balance} */
    public String export() {
        return new VenueWriter(PageReader.read(link)).write();
    }

    private Difference compareAgain(final VenueFile file, final Instant now) {
        try {
            return compare(file, now);
        } catch (final VenueFileException ex) {
            throw new EverbookException("the file has been applied at least in part, but conflicts with the exchange"
                + " as it is now: " + ex.getMessage());
        }
    }

    private Difference compare(final VenueFile file, final Instant now) {
        final Target target = new Target(PageReader.read(link), now);
        if (!Feature.VENUE_FILES.isIn(target.live.logicVersion)) {
            throw new EverbookException("a venue file needs logic version " + Feature.VENUE_FILES.since()
                + ", but the exchange runs version " + target.live.logicVersion
                + "; run 'everbook upgrade commit', or send ChangeLogicVersion to an embedded exchange");
        }
        new VenueReader(target, resumesWithdrawals).read(file);
        return new Difference(target);
    }
}
