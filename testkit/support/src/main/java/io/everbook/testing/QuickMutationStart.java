package io.everbook.testing;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.util.List;

/**
 * Aborts a test that PIT runs only to learn its name. PIT starts a JVM for each mutated class and after each timeout,
 * and each of them lists the tests by running them all. The unchanged code has been tested before, in another JVM.
 */
public final class QuickMutationStart implements BeforeEachCallback {
    private static final List<String> LISTING_CALLERS =
        List.of("org.pitest.mutationtest.execute.MutationTestMinion", "org.pitest.junit5.JUnit5TestUnitFinder");

    /** Creates the extension; JUnit calls this. */
    public QuickMutationStart() {
    }

    @Override
    public void beforeEach(final ExtensionContext context) {
        final List<String> callers =
            StackWalker.getInstance().walk(frames -> frames.map(StackWalker.StackFrame::getClassName).toList());
        Assumptions.assumeFalse(callers.containsAll(LISTING_CALLERS), "PIT is only listing the tests");
    }
}
