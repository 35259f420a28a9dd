package io.everbook.cli.support;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Holds the numbers that options were given against what their command can work with. Anything else is wrong use, and
 * said to be so before the command begins.
 */
public final class OptionRange {
    private OptionRange() {
    }

    /**
     * Requires options to be above 0.
     *
     * @param command whose options they are, those of its mixins included.
     * @param options their names; each takes a number.
     * @throws ParameterException that names the first that is not.
     */
    public static void positive(final CommandSpec command, final String... options) {
        for (final String option : options) {
            final Number value = value(command, option);
            require(value.doubleValue() > 0, command, option + " must be above 0, not " + value);
        }
    }

    /**
     * Requires options to lie within a range.
     *
     * @param command whose options they are, those of its mixins included.
     * @param min     the least that they can be.
     * @param max     the most that they can be.
     * @param options their names; each takes a number.
     * @throws ParameterException that names the first that does not.
     */
    public static void within(final CommandSpec command, final long min, final long max, final String... options) {
        for (final String option : options) {
            final Number value = value(command, option);
            require(value.doubleValue() >= min && value.doubleValue() <= max, command,
                option + " must be from " + min + " to " + max + ", not " + value);
        }
    }

    private static Number value(final CommandSpec command, final String option) {
        return command.findOption(option).getValue();
    }

    private static void require(final boolean holds, final CommandSpec command, final String otherwise) {
        if (!holds) {
            throw new ParameterException(command.commandLine(), otherwise);
        }
    }
}
