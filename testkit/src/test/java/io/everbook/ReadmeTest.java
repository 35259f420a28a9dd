package io.everbook;

import io.everbook.api.JvmFlags;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the links, Java code and JVM flags in all Markdown pages. The tests of the examples module run that code.
 */
class ReadmeTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)\n *```$");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!\\w+:)([^)#]*)#?([^)]*)\\)");

    @TempDir
    private Path temporary;

    @Test
    void shouldListTheFlagsOfTheBuild() throws Exception {
        final List<String> expected = new ArrayList<>(JvmFlags.required());
        expected.addAll(property("other"));
        expected.addAll(property("newer"));
        expected.addAll(property("production"));

        assertThat(listed()).isEqualTo(expected);
    }

    @Test
    void shouldQuoteEveryJavaBlockFromAnExample() throws IOException {
        final List<List<String>> sources = new ArrayList<>();
        for (final Path source : files(ROOT.resolve("examples/src/main"), ".java")) {
            sources.add(unindented(Files.readString(source)));
        }
        int blocks = 0;
        for (final Path page : files(ROOT, ".md")) {
            final Matcher block = BLOCK.matcher(Files.readString(page));
            while (block.find()) {
                if ("java".equals(block.group(1))) {
                    final List<String> lines = unindented(block.group(2));
                    assertThat(sources.stream().anyMatch(source -> Collections.indexOfSubList(source, lines) >= 0))
                        .as("%s has code that is not in any file of examples/:%n%s", page, block.group(2)).isTrue();
                    blocks++;
                }
            }
        }
        assertThat(blocks).isGreaterThan(10);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldResolveEveryLinkAndAnchor() throws IOException {
        assertThat(String.join("\n", brokenLinks(ROOT))).isEmpty();
    }

    @Test
    void shouldReportBrokenLinksInAnyFolder() throws IOException {
        Files.writeString(temporary.resolve("a.md"), "# `NO_SPACE`, again\n## Twice\n## Twice\n```sh\n# code\n```\n");
        Files.writeString(Files.createDirectory(temporary.resolve("sub")).resolve("b.md"),
            "[x](../a.md#no_space-again) [x](../a.md#twice-1) [x](../a.md#code) [x](#twice) [x](a.md)");

        assertThat(brokenLinks(temporary))
            .containsExactly("sub/b.md: (../a.md#code)", "sub/b.md: (#twice)", "sub/b.md: (a.md)");
    }

    private static List<String> brokenLinks(final Path root) throws IOException {
        final List<String> broken = new ArrayList<>();
        for (final Path page : files(root, ".md")) {
            final Matcher link = LINK.matcher(prose(page));
            while (link.find()) {
                final Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                if (!Files.exists(target) || !link.group(2).isEmpty() && !anchors(target).contains(link.group(2))) {
                    broken.add(root.relativize(page) + ": " + link.group().substring(1));
                }
            }
        }
        return broken;
    }

    /** Returns the anchors that GitHub generates for the headings of a page. Repeated headings are numbered. */
    private static Set<String> anchors(final Path page) throws IOException {
        final Set<String> anchors = new HashSet<>();
        for (final String heading : prose(page).lines().filter(line -> line.matches("#+ .*")).toList()) {
            final String anchor = heading.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}0-9_ -]", "").replace(' ', '-');
            String unique = anchor;
            for (int n = 1; !anchors.add(unique); n++) {
                unique = anchor + "-" + n;
            }
        }
        return anchors;
    }

    private static String prose(final Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    private static List<String> unindented(final String code) {
        return code.lines().map(String::strip).toList();
    }

    /** Lists files recursively, except in hidden directories and build output. */
    private static List<Path> files(final Path directory, final String suffix) throws IOException {
        final List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (final Path entry : entries.sorted().toList()) {
                final String name = entry.getFileName().toString();
                if (name.endsWith(suffix)) {
                    found.add(entry);
                } else if (Files.isDirectory(entry) && !name.matches("\\..*|target|node_modules")) {
                    found.addAll(files(entry, suffix));
                }
            }
        }
        return found;
    }

    private static List<String> listed() throws IOException {
        return Files.readAllLines(ROOT.resolve("docs").resolve("start/embed.md")).stream()
            .filter(line -> line.matches(" {4}-\\S+")).map(String::strip).toList();
    }

    private static List<String> property(final String name) throws IOException {
        final String pom = Files.readString(ROOT.resolve("pom.xml"));
        return Stream.of(first("<jvm\\." + name + ">(.+)</jvm\\." + name + ">", pom).split(" ")).toList();
    }

    private static String first(final String regex, final String text) {
        final Matcher matcher = Pattern.compile(regex).matcher(text);
        assertThat(matcher.find()).as(regex).isTrue();
        return matcher.group(1);
    }
}
