package io.everbook.gateway.json;

import java.util.concurrent.TimeUnit;

/** A time in a JSON tree. It prints as milliseconds and keeps its microseconds for clients that ask for them. */
public final class Timestamp extends Number {
    private static final long serialVersionUID = 1;

    private final long micros;

    Timestamp(final long micros) {
        this.micros = micros;
    }

    /** Whether the time unit that a client named is microseconds. Null means the default, milliseconds. */
    static boolean isMicros(final String unit) {
        final boolean isMicros = "MICROSECOND".equalsIgnoreCase(unit);
        ApiError.INVALID_TIME_UNIT.unless(isMicros || unit == null || "MILLISECOND".equalsIgnoreCase(unit),
            "Invalid value for time unit; expected either MICROSECOND or MILLISECOND.");
        return isMicros;
    }

    long micros() {
        return micros;
    }

    @Override
    public long longValue() {
        return TimeUnit.MICROSECONDS.toMillis(micros);
    }

    @Override
    public int intValue() {
        return (int) longValue();
    }

    @Override
    public float floatValue() {
        return longValue();
    }

    @Override
    public double doubleValue() {
        return longValue();
    }

    @Override
    public String toString() {
        return Long.toString(longValue());
    }
}
