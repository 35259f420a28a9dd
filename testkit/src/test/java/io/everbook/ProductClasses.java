package io.everbook;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;

/**
 * Leaves out every module's tests, be they in a directory or in a jar.
 */
public final class ProductClasses implements ImportOption {
    private static final ImportOption NO_DIRECTORIES = new DoNotIncludeTests();

    /** ArchUnit makes it by reflection. */
    public ProductClasses() {
    }

    @Override
    public boolean includes(final Location location) {
        return NO_DIRECTORIES.includes(location) && !location.contains("-tests.jar");
    }
}
