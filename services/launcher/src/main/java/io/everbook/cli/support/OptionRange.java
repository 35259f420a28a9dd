package io.everbook.cli.support;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Validates numeric options, so that a value out of range is reported as a usage error before the command starts. */
public final class OptionRange {
    private OptionRange() {
    }

    /**
     * Requires options to be greater than 0.
     *
     * @param command the command, including its mixins.
     * @param options the names of numeric options.
     * @throws ParameterException for the first option that is out of range.
     */
    public static void positive(final CommandSpec command, final String... options) {
        for (final String option : options) {
            final Number value = value(command, option);
            require(value.doubleValue() > 0, command, option + " must be above 0, not " + value);
        }
    }

    /**
     * Requires options to be within a range.
     *
     * @param command the command, including its mixins.
     * @param min the inclusive minimum.
     * @param max the inclusive maximum.
     * @param options the names of numeric options.
     * @throws ParameterException for the first option that is out of range.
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
