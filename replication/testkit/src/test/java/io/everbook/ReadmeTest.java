package io.everbook;

import io.everbook.api.JvmFlags;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import javax.tools.ToolProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds the README and the manual against the build and the code: what they tell a stranger to type works as they say.
 */
class ReadmeTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));

    @TempDir
    private Path temporary;

    @Test
    @Tag(Suite.SYSTEM)
    void shouldRunTheExampleAsItStandsThere() throws Exception {
        final String readme = Files.readString(ROOT.resolve("README.md"));
        final String example = first("(?s)```java\n(.*?)```", readme);
        assertThat(example.lines().count()).isLessThanOrEqualTo(30);

        final String output = run(compile(example));

        final List<String> promised = Pattern.compile("`([^`]+)`")
            .matcher(first("It prints (.*)\\.\n", readme)).results().map(match -> match.group(1)).toList();
        assertThat(promised).hasSize(3);
        assertThat(output.lines()).isEqualTo(promised);
    }

    @Test
    void shouldListTheFlagsOfTheBuild() throws Exception {
        final List<String> expected = new ArrayList<>(JvmFlags.required());
        expected.addAll(property("other"));
        expected.addAll(property("newer"));
        expected.addAll(property("production"));

        assertThat(listed()).isEqualTo(expected);
    }

    @Test
    void shouldCompileTheExamplesOfTheManual() throws IOException {
        int examples = 0;
        for (final Path page : pages()) {
            final Matcher example = Pattern.compile("(?s)```java\n(.*?)```").matcher(Files.readString(page));
            while (example.find()) {
                compile(example.group(1));
                examples++;
            }
        }
        assertThat(examples).isPositive();
    }

    @Test
    void shouldLeadSomewhereWithEachLink() throws IOException {
        for (final Path page : pages()) {
            final Matcher link = Pattern.compile("\\]\\((?!http)([^)#]*)#?([^)]*)\\)").matcher(Files.readString(page));
            while (link.find()) {
                final Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                assertThat(target).as("%s: %s", page, link.group()).exists();
                assertThat(link.group(2).isEmpty() || anchors(target).contains(link.group(2)))
                    .as("%s: %s", page, link.group()).isTrue();
            }
        }
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> manual = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(Stream.of("README.md", "CONTRIBUTING.md", "SECURITY.md").map(ROOT::resolve),
                manual.filter(file -> file.toString().endsWith(".md"))).toList();
        }
    }

    private static List<String> anchors(final Path page) throws IOException {
        return Files.readAllLines(page).stream().filter(line -> line.startsWith("#"))
            .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "")
                .replace(' ', '-')).toList();
    }

    private Path compile(final String example) throws IOException {
        final String name = first("public class (\\w+)", example);
        final Path source = Files.writeString(temporary.resolve(name + ".java"), example);
        final int failed = ToolProvider.getSystemJavaCompiler().run(null, null, null,
            "-Xlint:all", "-Xlint:-path", "-Werror", "-proc:none", "-d", temporary.toString(),
            "-cp", System.getProperty("java.class.path"), source.toString());
        assertThat(failed).isZero();
        return temporary;
    }

    private static String run(final Path classes) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.required());
        command.addAll(property("other"));
        command.addAll(List.of("-cp", classes + ":" + System.getProperty("java.class.path"), "Example"));
        final Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return output;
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
