import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Writes a {@code pom.properties} for each library that has none, such as those built with Gradle. Vulnerability
 * scanners identify the libraries of a shaded jar by these files.
 *
 * <p>The arguments are the output of {@code dependency:list} with absolute file names, and the directory of classes.
 */
public final class LibraryVersions {
    private static final Pattern LIBRARY =
        Pattern.compile(" *([^: ]+):([^:]+):jar:(?:[^:]+:)?([^:]+):(?:compile|runtime):(.+\\.jar)\\b.*");

    private LibraryVersions() {
    }

    public static void main(final String[] args) throws IOException {
        final Path classes = Path.of(args[1]);
        delete(classes.resolve("META-INF/maven"));
        for (final String line : Files.readAllLines(Path.of(args[0]))) {
            final Matcher library = LIBRARY.matcher(line);
            if (library.matches()) {
                final String name = "META-INF/maven/%s/%s/pom.properties".formatted(library.group(1), library.group(2));
                try (ZipFile jar = new ZipFile(library.group(4))) {
                    if (jar.getEntry(name) == null) {
                        Files.createDirectories(classes.resolve(name).getParent());
                        Files.writeString(classes.resolve(name), "groupId=%s\nartifactId=%s\nversion=%s\n"
                            .formatted(library.group(1), library.group(2), library.group(3)));
                    }
                }
            }
        }
    }

    /** An earlier build may have had other libraries. */
    private static void delete(final Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
