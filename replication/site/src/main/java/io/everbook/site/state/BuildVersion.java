package io.everbook.site.state;

import java.util.stream.Stream;

/** The release of this build, and its form as a status metric. Stateless. */
public final class BuildVersion {
    /** The release, which equals the Maven version. */
    public static final String TEXT = "0.4.0";
    /** The name of the status metric. */
    public static final String METRIC = "buildVersion";

    private static final long PART = 1_000;

    private BuildVersion() {
    }

    static long number() {
        return Stream.of(TEXT.split("[.-]")).limit(3).mapToLong(Long::parseLong)
            .reduce(0, (high, low) -> high * PART + low);
    }

    /** {@return the release that a metric stands for; earlier releases report none, which reads as 0} */
    public static String text(final long number) {
        return number == 0 ? "before 0.2.0" : number / PART / PART + "." + number / PART % PART + "." + number % PART;
    }
}
