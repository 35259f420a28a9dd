package io.everbook.site.aeron;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;

import java.util.stream.Stream;

/** Checks that the class path holds the release of Aeron whose internals a site relies on. */
public final class AeronRelease {
    /** The release against which the contract tests run. */
    public static final String SUPPORTED = "1.51.0";

    private AeronRelease() {
    }

    /** Throws unless each of Aeron's jars is of the supported release and has the private members that sites use. */
    public static void require() {
        requireVersion("aeron-client", "io.aeron.AeronVersion");
        requireVersion("aeron-driver", "io.aeron.driver.MediaDriverVersion");
        requireVersion("aeron-archive", "io.aeron.archive.ArchiveVersion");
        requireVersion("aeron-cluster", "io.aeron.cluster.ConsensusModuleVersion");
        Stream.of(AeronField.values()).forEach(AeronField::require);
        Stream.of(AeronMethod.values()).forEach(AeronMethod::require);
    }

    /** The error for an assumption about Aeron that does not hold. */
    public static EverbookException unsupported(final String finding) {
        return new EverbookException(Category.FATAL, finding + ", but Everbook supports only Aeron " + SUPPORTED
            + ": put that version of every io.aeron artifact on the class path");
    }

    /** Reads the constant by reflection, because the compiler would inline the version that it saw. */
    private static void requireVersion(final String artifact, final String versionClass) {
        try {
            final Object found = load(versionClass).getField("VERSION").get(null);
            if (!SUPPORTED.equals(found)) {
                throw unsupported("the class path has " + artifact + " " + found);
            }
        } catch (final ReflectiveOperationException ex) {
            throw unsupported("the version of " + artifact + " is unknown (" + ex + ")");
        }
    }

    static Class<?> load(final String name) {
        try {
            return Class.forName(name, false, AeronRelease.class.getClassLoader());
        } catch (final ClassNotFoundException | LinkageError ex) {
            throw unsupported("the class " + name + " cannot be loaded (" + ex + ")");
        }
    }
}
