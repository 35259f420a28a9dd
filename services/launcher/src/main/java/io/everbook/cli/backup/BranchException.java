package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import java.util.List;
import java.util.Map;

/** Reports that an operator has to choose between the branches of a backup. The message lists them. */
final class BranchException extends EverbookException {
    private static final long serialVersionUID = 1L;

    private final transient List<Map<String, Object>> branches;

    BranchException(final String message, final List<Map<String, Object>> branches) {
        super(message);
        this.branches = branches;
    }

    /** Returns the branches for a JSON report. */
    List<Map<String, Object>> branches() {
        return branches;
    }
}
