package io.everbook.site.state;

import io.everbook.engine.AuctionView;
import io.everbook.engine.MatchingEngine;
import io.everbook.site.metrics.StatusMetrics;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The part of a site's status that names the instruments whose auction the engine has started, or could not end when
 * it was due. Used by the thread that applies the records.
 */
public final class AuctionMetrics {
    private static final String PREFIX = "unplannedAuction";
    private static final Pattern KEY = Pattern.compile(PREFIX + "\\d{1,10}");
    /** Keeps the status short when a whole market enters auctions. */
    private static final int MAX_INSTRUMENTS = 16;

    private final AuctionView view;
    private final StatusMetrics metrics;
    private long changes = -1;

    /** Registers the metrics of an engine, replacing those of an earlier one. */
    public AuctionMetrics(final MatchingEngine engine, final StatusMetrics metrics) {
        view = new AuctionView(engine);
        this.metrics = metrics;
        publish();
    }

    /** Returns the ids of the instruments that a status names. */
    public static List<String> decode(final Map<String, Long> figures) {
        return figures.keySet().stream().filter(KEY.asMatchPredicate()).map(key -> key.substring(PREFIX.length()))
            .toList();
    }

    /** Call it after each batch of records. It allocates only after such an auction has begun or ended. */
    public void publish() {
        if (changes != view.changes()) {
            changes = view.changes();
            metrics.replace(PREFIX,
                view.unplanned(MAX_INSTRUMENTS).stream().collect(Collectors.toMap(String::valueOf, id -> 1L)));
        }
    }
}
