package io.everbook.venue;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Libraries;
import java.nio.file.Path;

/**
 * A parsed venue file. Its values are checked by {@link Venue#plan} and {@link Venue#apply}, because they may refer to
 * what the exchange already has. This class is not thread safe.
 */
public final class VenueFile {
    private final Value root;
    private final PublicKeys keys;

    private VenueFile(final String name, final String text, final Path directory) {
        if (Libraries.moduleOf("org.snakeyaml.engine.v2.api.LoadSettings", VenueFile.class).isEmpty()) {
            throw new EverbookException("reading a venue file needs the dependency org.snakeyaml:snakeyaml-engine;"
                + " on the module path, also require its module");
        }
        root = YamlText.parse(name, text);
        keys = new PublicKeys(directory);
    }

    /**
     * Reads a file in UTF-8 or UTF-16.
     *
     * @param file the file. The paths of key files are relative to its directory.
     * @return the parsed file.
     * @throws EverbookException if the file cannot be read or is not valid YAML.
     */
    public static VenueFile read(final Path file) {
        return new VenueFile(file.toString(), TextFiles.read(file), file.toAbsolutePath().getParent());
    }

    /**
     * Parses the text of a file.
     *
     * @param text the text. The paths of key files are relative to the working directory.
     * @return the parsed file.
     * @throws VenueFileException if the text is not valid YAML.
     */
    public static VenueFile parse(final String text) {
        return new VenueFile("venue", text, Path.of(""));
    }

    Value root() {
        return root;
    }

    PublicKeys keys() {
        return keys;
    }
}
