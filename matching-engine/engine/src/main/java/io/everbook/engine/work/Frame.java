package io.everbook.engine.work;

import io.everbook.engine.table.Words;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** A step in progress and its local variables. The class that runs the step names them. All start at 0. */
public final class Frame {
    private static final int VARIABLES = 7;
    private static final Step[] STEPS = Step.values();

    private final long[] variables = new long[VARIABLES];
    private Step step;

    Frame() {
    }

    Frame start(final Step started) {
        step = started;
        Arrays.fill(variables, 0);
        return this;
    }

    /** {@return what it does} */
    public Step step() {
        return step;
    }

    /**
     * {@return a variable}
     *
     * @param variable the variable's index.
     */
    public long get(final int variable) {
        return variables[variable];
    }

    /**
     * {@return a variable that holds an int}
     *
     * @param variable the variable's index.
     */
    public int getInt(final int variable) {
        return (int) variables[variable];
    }

    /**
     * {@return a variable that holds a boolean}
     *
     * @param variable the variable's index.
     */
    public boolean is(final int variable) {
        return variables[variable] != 0;
    }

    /**
     * Sets a variable.
     *
     * @param variable the variable's index.
     */
    public Frame set(final int variable, final long value) {
        variables[variable] = value;
        return this;
    }

    /**
     * Sets a variable.
     *
     * @param variable the variable's index.
     */
    public Frame set(final int variable, final boolean value) {
        return set(variable, value ? 1 : 0);
    }

    void write(final LongConsumer out) {
        out.accept(step.ordinal());
        for (final long variable : variables) {
            out.accept(variable);
        }
    }

    void read(final LongSupplier in) {
        step = STEPS[Words.within("the kind of a step", in, 0, STEPS.length - 1)];
        Arrays.setAll(variables, variable -> in.getAsLong());
    }
}
