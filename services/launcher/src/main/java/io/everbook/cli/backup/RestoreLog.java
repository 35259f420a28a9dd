package io.everbook.cli.backup;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.client.history.Lineage;
import io.everbook.site.generation.Generation;
import io.everbook.site.protocol.History;

import java.util.Arrays;
import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The generations that restores have started from a target. With them, no number is used twice. */
final class RestoreLog {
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
        final byte[] content = next.render().getBytes(UTF_8);
        final boolean isOwn;
        try {
            isOwn = store.create(name, content) || Arrays.equals(store.read(name), content);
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
        final String text = new String(store.read(name), UTF_8);
        try {
            return History.parse(name, text);
        } catch (final EverbookException damaged) {
            final int number = Integer.parseInt(name.substring(FOLDER.length() + 1));
            return new History(Generation.planned(number, 0, 0, 0), Lineage.FIRST);
        }
    }
}
