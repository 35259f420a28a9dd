package io.everbook.testkit.verify.journal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the checks and violations of {@code verify --journal} by invariant id. An invariant that was never checked
 * counts as a failure. Not thread-safe.
 */
final class CrashTally {
    /** An acknowledged command is in the journal exactly once, at the acknowledged sequence. */
    static final String KEPT = "I1";
    /** The journal's checksum chain is intact. */
    static final String CHAIN = "I2";
    /** The journal contains only commands that were sent, with their original content. */
    static final String SENT = "I3";
    /** The recovered state equals that of a complete replay. */
    static final String STATE = "I11";
    /** Corruption is detected and located. */
    static final String NAMED = "I26";
    /** A killed writer leaves no lock that delays the next writer. */
    static final String LOCK = "LOCK";
    /** As the disk fills, the exchange refuses new orders and then stops. It resumes when space is freed. */
    static final String SPACE = "SPACE";
    /** The injected failures are effective, so that the checks could detect a loss. */
    static final String SEES = "SEES";

    private static final List<String> ALL = List.of(KEPT, CHAIN, SENT, STATE, NAMED, LOCK, SPACE, SEES);
    private static final int EXAMPLES = 20;

    private final Map<String, long[]> counts = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();

    CrashTally() {
        ALL.forEach(id -> counts.put(id, new long[2]));
    }

    void check(final String id, final boolean holds, final String otherwise) {
        counts.get(id)[0]++;
        if (!holds) {
            violated(id, otherwise);
        }
    }

    void checked(final String id, final long count) {
        counts.get(id)[0] += count;
    }

    void violated(final String id, final String what) {
        counts.get(id)[1]++;
        if (failures.size() < EXAMPLES) {
            failures.add(id + ": " + what);
        }
    }

    List<String> failures() {
        final List<String> all = new ArrayList<>(failures);
        counts.forEach((id, count) -> {
            if (count[0] == 0) {
                all.add(id + ": was never checked");
            }
        });
        return all;
    }

    Map<String, Map<String, Long>> json() {
        final Map<String, Map<String, Long>> json = new LinkedHashMap<>();
        counts.forEach((id, count) -> {
            final Map<String, Long> figures = new LinkedHashMap<>();
            figures.put("checked", count[0]);
            figures.put("violated", count[1]);
            json.put(id, figures);
        });
        return json;
    }
}
