package io.everbook.cli.journal;

import io.everbook.embedded.JournalFault;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The first fault in a journal.
 *
 * @param differences the expected and actual value of each affected field by path, or empty if they are unknown.
 */
record VerificationResult(JournalFault fault, Map<String, List<String>> differences) {
    static VerificationResult of(final JournalFault fault, final Map<String, List<String>> differences) {
        if (differences.isEmpty()) {
            return new VerificationResult(fault, differences);
        }
        final Map.Entry<String, List<String>> first = differences.entrySet().iterator().next();
        return new VerificationResult(fault.with(first.getKey() + ' ' + first.getValue().get(0),
            first.getKey() + ' ' + first.getValue().get(1)), differences);
    }

    /** Returns the fault with the lower sequence, or the first argument on a tie. Either may be null. */
    static VerificationResult first(final VerificationResult one, final VerificationResult other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return other.fault.sequence() < one.fault.sequence() ? other : one;
    }

    Map<String, Object> toJson() {
        final Map<String, Object> json = new LinkedHashMap<>();
        json.put("file", fault.file());
        json.put("offset", fault.offset());
        json.put("sequence", fault.sequence());
        json.put("what", fault.what());
        json.put("expected", fault.expected());
        json.put("found", fault.found());
        json.put("differences", describe(differences, "expected", "found"));
        return json;
    }

    static List<Map<String, Object>> describe(
        final Map<String, List<String>> differences, final String one, final String other) {
        return differences.entrySet().stream().map(difference -> {
            final Map<String, Object> described = new LinkedHashMap<>();
            described.put("field", difference.getKey());
            described.put(one, difference.getValue().get(0));
            described.put(other, difference.getValue().get(1));
            return described;
        }).toList();
    }
}
