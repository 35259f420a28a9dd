package io.everbook.testkit.verify.run;

/** The steps that a run performs once its order flow has started. */
@FunctionalInterface
public interface RunScript {
    /**
     * Runs the script.
     *
     * @param context the running test.
     */
    void play(RunContext context);
}
