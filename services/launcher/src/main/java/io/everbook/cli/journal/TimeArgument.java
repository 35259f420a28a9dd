package io.everbook.cli.journal;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.concurrent.TimeUnit;

/**
 * An engine time on the command line: an instant such as {@code 2026-03-01T09:30:00.5Z}, or nanoseconds since the Unix
 * epoch, such as {@code 1772357400500000000ns}.
 */
public record TimeArgument(long timeNs) {
    private static final String UNIT = "ns";

    /** Returns whether an argument should be parsed as a time, which is so unless it has only digits. */
    static boolean isMeant(final String text) {
        return !text.chars().allMatch(Character::isDigit);
    }

    /** Parses a time, and throws {@link TypeConversionException} if it is invalid. */
    static TimeArgument parse(final String text) {
        try {
            if (text.endsWith(UNIT)) {
                return new TimeArgument(Long.parseLong(text.substring(0, text.length() - UNIT.length())));
            }
            final Instant instant = Instant.parse(text);
            return new TimeArgument(Math.addExact(
                Math.multiplyExact(instant.getEpochSecond(), TimeUnit.SECONDS.toNanos(1)), instant.getNano()));
        } catch (final DateTimeParseException | NumberFormatException | ArithmeticException e) {
            throw new TypeConversionException(
                "'" + text + "' is not a valid time; expected a value such as 2026-03-01T09:30:00.5Z or"
                    + " 1772357400500000000ns");
        }
    }

    /** Reads the value of an option. */
    public static final class Converter implements ITypeConverter<TimeArgument> {
        public Converter() {
        }

        @Override
        public TimeArgument convert(final String text) {
            return parse(text);
        }
    }
}
