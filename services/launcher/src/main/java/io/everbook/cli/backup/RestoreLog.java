package io.everbook.cli.backup;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.client.history.Lineage;
import io.everbook.logging.Log;
import io.everbook.site.generation.Generation;
import io.everbook.site.protocol.History;

import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The generations that restores have started from a target. With them, no number is used twice. */
final class RestoreLog {
    private static final Log LOGGER = Log.of(RestoreLog.class);
    private static final String FOLDER = "restores";

    private RestoreLog() {
    }

    static List<History> read(final ObjectStore store) {
        return store.list(FOLDER).stream().filter(name -> name.matches(FOLDER + "/\\d{1,5}")).sorted()
            .map(name -> parse(store, name)).toList();
    }

    /** The name leaves out the site, so that only one of two simultaneous restores succeeds. */
    static void append(final ObjectStore store, final History next) {
        final String name = FOLDER + '/' + next.number() / Epoch.SITES * Epoch.SITES;
        final boolean isOwn;
        try {
            isOwn = Votes.create(store, name, next.render());
        } catch (final EverbookException ex) {
            throw new EverbookException(ex.getMessage() + "; if the target is read-only, add --after-generation "
                + next.number(), ex);
        }
        if (!isOwn) {
            throw new EverbookException("another restore from " + store + " has just finished; restore only one site");
        }
    }

    /** The name of a damaged object still keeps its number from being used again. */
    private static History parse(final ObjectStore store, final String name) {
        try {
            return store.read(name, text -> History.parse(name, new String(text, UTF_8)));
        } catch (final TargetException ex) {
            throw ex;
        } catch (final EverbookException damaged) {
            LOGGER.warn("only the name of a damaged object is used: " + damaged.getMessage());
            final int number = Integer.parseInt(name.substring(FOLDER.length() + 1));
            return new History(Generation.planned(number, 0, 0, 0), Lineage.FIRST);
        }
    }
}
