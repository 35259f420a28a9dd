package io.everbook.site.query;

import io.everbook.api.EverbookException;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.client.query.SessionTopic;
import io.everbook.engine.DefinitionPage;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.OperatorView;
import io.everbook.engine.QueryPages;
import io.everbook.engine.VenueView;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Selects the code that reads a topic. A page takes a bounded amount of work and changes nothing. Stateless. */
public final class Topics {
    /** The most bytes in a page. */
    public static final int MAX_PAGE_LENGTH = 60_000;

    private Topics() {
    }

    /**
     * Whether a key may request a topic. The venue's definitions include the proofs of keys, so they need SYSTEM. Only
     * the engine knows whether a key is authorised for a session, so {@link #read} checks that.
     */
    public static boolean allows(final ParticipantKey key, final String topic) {
        if (SessionTopic.parse(topic) != null) {
            return key.hasRole();
        }
        // A price feed needs an instrument's id and decimals.
        return key.has(KeyRight.PRICES) && key.id() != 0 && "instrument".equals(topic)
            || key.participant() == Genesis.OPERATOR_PARTICIPANT
            && (key.has(KeyRight.SYSTEM) || key.has(KeyRight.MARKET_OPS) && !"venue".equals(topic));
    }

    /** Reads one page, on the engine's thread between commands. */
    public static StateClient.Page read(
        final MatchingEngine engine,
        final ParticipantKey key,
        final String topic,
        final String argument,
        final long cursor) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            final DataOutputStream out = new DataOutputStream(bytes);
            final SessionTopic ofSession = SessionTopic.parse(topic);
            final long next = ofSession == null ? page(engine, topic, argument, cursor, out)
                : pagesOf(engine, key, ofSession.session(), out).page(ofSession.query(), argument, cursor);
            if (bytes.size() > MAX_PAGE_LENGTH) {
                throw new EverbookException("a page has " + bytes.size() + " bytes; the limit is " + MAX_PAGE_LENGTH);
            }
            return new StateClient.Page(engine.sequence(), next, bytes.toByteArray());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static QueryPages pagesOf(
        final MatchingEngine engine, final ParticipantKey key, final int session, final DataOutputStream out) {
        final VenueView.SessionTerms terms = engine.venue().session(session);
        if (terms == null || !key.opens(session, terms.participant(), terms.roles())) {
            throw new EverbookException("there is no session " + session + " that this key may log on to");
        }
        return new QueryPages(engine, session, new RowWriter(out));
    }

    private static long page(
        final MatchingEngine engine,
        final String topic,
        final String argument,
        final long cursor,
        final DataOutputStream out) throws IOException {
        return switch (topic) {
            case "venue" -> {
                final DefinitionPage page = new DefinitionPage(engine, cursor);
                out.write(page.bytes());
                yield page.next();
            }
            default -> new OperatorView(engine, new RowWriter(out)).page(topic, argument, cursor);
        };
    }
}
