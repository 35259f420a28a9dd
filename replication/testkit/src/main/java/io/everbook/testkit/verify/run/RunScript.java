package io.everbook.testkit.verify.run;

/**
 * What happens in a run between the start of the flow and the end.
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
