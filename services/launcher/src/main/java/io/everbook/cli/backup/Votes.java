package io.everbook.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.everbook.api.Xxh64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lets simultaneous writers agree on the text of an object without conditional writes, deletions or clocks.
 *
 * <p>A writer stores a vote and then lists the votes. It adopts the highest one, or enters the next round if that is
 * its own. A text is decided when it has a vote in one round, and no other text has one in the round before. Any writer
 * that votes for another text in that earlier round does so later, so it sees the higher vote and adopts it.
 */
final class Votes {
    static final String FOLDER = "votes";

    private static final Comparator<Vote> RANK = Comparator.comparingInt(Vote::round).thenComparing(Vote::hash);

    private Votes() {
    }

    private record Vote(int round, String hash) {
        String name(final String object) {
            return String.format(Locale.ROOT, "%s%06d-%s", prefix(object), round, hash);
        }
    }

    /** Returns how the names of the votes on an object begin. */
    static String prefix(final String object) {
        return FOLDER + '/' + object.replace('/', '-') + '-';
    }

    /** Creates an object unless it exists, and returns whether it holds this text and not that of another writer. */
    static boolean create(final ObjectStore store, final String object, final String text) {
        if (store.read(object) == null) {
            store.create(object, decide(store, object, text.getBytes(UTF_8)));
        }
        return text.equals(new String(readExisting(store, object), UTF_8));
    }

    private static byte[] decide(final ObjectStore store, final String object, final byte[] proposal) {
        byte[] content = proposal;
        Vote own = new Vote(1, hash(content));
        while (true) {
            store.create(own.name(object), content);
            final List<Vote> votes = list(store, object);
            if (!votes.contains(own)) {
                throw notVisible(store, own.name(object));
            }
            if (isDecided(own, votes)) {
                return content;
            }
            final Vote highest = Collections.max(votes, RANK);
            if (!highest.hash.equals(own.hash)) {
                content = readExisting(store, highest.name(object));
            }
            own = highest.equals(own) ? new Vote(own.round + 1, own.hash) : highest;
        }
    }

    private static boolean isDecided(final Vote own, final List<Vote> votes) {
        return own.round > 1
            && votes.stream().allMatch(each -> each.round < own.round - 1 || each.hash.equals(own.hash));
    }

    private static List<Vote> list(final ObjectStore store, final String object) {
        final Pattern name = Pattern.compile(Pattern.quote(prefix(object)) + "(\\d{6})-(\\p{XDigit}{16})");
        return store.list(FOLDER).stream().map(name::matcher).filter(Matcher::matches)
            .map(each -> new Vote(Integer.parseInt(each.group(1)), each.group(2))).toList();
    }

    private static String hash(final byte[] content) {
        return HexFormat.of().toHexDigits(Xxh64.hash(new UnsafeBuffer(content), 0, content.length, 0));
    }

    private static byte[] readExisting(final ObjectStore store, final String name) {
        final byte[] content = store.read(name);
        if (content == null) {
            throw notVisible(store, name);
        }
        return content;
    }

    private static TargetException notVisible(final ObjectStore store, final String name) {
        return new TargetException(store + " does not show " + name + " although it was written; a backup needs a"
            + " target whose reads and listings are consistent, so turn off any cache in front of it", null);
    }
}
