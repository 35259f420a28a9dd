package io.everbook.site.state;

import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.site.metrics.StatusMetrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The part of a site's status that lists the active extensions. The thread that applies records updates it. */
public final class ExtensionMetrics {
    private static final String PREFIX = "extensionFailed";
    private static final Pattern KEY = Pattern.compile(PREFIX + "\\d{1,5}");

    private final MatchingEngine engine;
    private final StatusMetrics metrics;

    /** Registers the metrics of an engine, replacing those of an earlier one. */
    public ExtensionMetrics(final MatchingEngine engine, final StatusMetrics metrics) {
        this.engine = engine;
        this.metrics = metrics;
        publish();
    }

    /** Returns whether each activated extension has failed, by its id. */
    public static Map<Integer, Boolean> decode(final Map<String, Long> figures) {
        final Map<Integer, Boolean> failed = new TreeMap<>();
        figures.forEach((key, value) -> {
            if (KEY.matcher(key).matches()) {
                failed.put(Integer.valueOf(key.substring(PREFIX.length())), value != 0);
            }
        });
        return failed;
    }

    /** Call it after each record. It allocates only after a change of policy or a failure. */
    public void onRecord(final int template) {
        if (template == ChangePolicyDecoder.TEMPLATE_ID || engine.policyFailure() != null) {
            publish();
        }
    }

    private void publish() {
        metrics.replace(PREFIX, engine.extensions().list().stream()
            .collect(Collectors.toMap(each -> Integer.toString(each.id()), each -> each.failed() ? 1L : 0L)));
    }
}
