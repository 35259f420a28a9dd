package io.everbook.testkit.verify.run;

/**
 * The steps that a run performs once its order flow has started.
 */
@FunctionalInterface
public interface RunScript {
    /**
     * Plays it.
     *
     * @param stage with sites up and clients sending.
     */
    void play(RunContext stage);
}
