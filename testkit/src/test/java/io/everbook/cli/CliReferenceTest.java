package io.everbook.cli;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keeps the command-line reference equal to the help texts of all commands and options.
 */
class CliReferenceTest {
    private static final Path PAGE = Path.of(System.getProperty("everbook.root"), "docs/reference/cli.md");
    private static final String MARKER = "<!-- CliReferenceTest generates the rest from the help texts. -->\n";
    private static final Set<String> COMMON = Set.of("--help", "--version", "--json");
    private static final CommandSpec ROOT = Everbook.commandLine().getCommandSpec();
    /** A command refers to the first of two overlapping groups whose options it has. */
    private static final List<Group> GROUPS = List.of(
        Group.of("admin options", "AdminCommandRunner"), Group.of("lookup options", "QueryOptions"),
        Group.of("standby options", "StandbyOptions"), Group.of("drill options", "DrillOptions"),
        Group.of("target options", "TargetOptions"), Group.of("engine options", "EngineSettings"),
        Group.of("feed options", "SubscriberOptions"), Group.of("order filters", "OrderFilter"),
        Group.of("record filters", "RecordFilter"));

    /** The options of a mixin, which the page lists once. */
    private record Group(String name, List<String> rows) {
        static Group of(final String name, final String mixinClass) {
            return new Group(name, rowsOf(commands(ROOT).flatMap(CliReferenceTest::mixins)
                .filter(mixin -> mixin.userObject() != null
                    && mixin.userObject().getClass().getSimpleName().equals(mixinClass))
                .findFirst().orElseThrow(() -> new AssertionError("no command has the mixin " + mixinClass))));
        }

        String section() {
            return "\n### " + Character.toUpperCase(name.charAt(0)) + name.substring(1) + "\n" + table(rows);
        }

        String link() {
            return "[" + name + "](#" + name.toLowerCase(Locale.ROOT).replace(' ', '-') + ")";
        }
    }

    @Test
    void shouldDescribeEveryCommandAndOptionAsItsHelpDoes() throws IOException {
        final String page = Files.readString(PAGE);
        assertThat(page).contains(MARKER);
        final String expected = page.substring(0, page.indexOf(MARKER)) + MARKER
            + GROUPS.stream().map(Group::section).collect(Collectors.joining()) + "\n## All commands\n"
            + commands(ROOT).map(CliReferenceTest::section).collect(Collectors.joining());
        final Path generated = Files.writeString(Path.of("target/cli.md").toAbsolutePath(), expected);

        assertThat(PAGE).as("to update the page: cp %s %s", generated, PAGE).hasSameTextualContentAs(generated);
    }

    @Test
    void shouldLinkEveryCommandFromTheOverview() throws IOException {
        assertThat(Files.readString(PAGE))
            .contains(ROOT.subcommands().keySet().stream().map(name -> "(#" + name + ")").toList());
    }

    @Test
    void shouldHaveHelpForEveryOptionAndParameter() {
        assertThat(commands(ROOT).flatMap(command -> command.args().stream()))
            .isNotEmpty().allSatisfy(argument -> assertThat(argument.description()).isNotEmpty());
    }

    private static Stream<CommandSpec> commands(final CommandSpec parent) {
        return parent.subcommands().values().stream().map(CommandLine::getCommandSpec)
            .flatMap(command -> Stream.concat(Stream.of(command), commands(command)));
    }

    private static Stream<CommandSpec> mixins(final CommandSpec parent) {
        return parent.mixins().values().stream().flatMap(mixin -> Stream.concat(Stream.of(mixin), mixins(mixin)));
    }

    private static String section(final CommandSpec command) {
        final List<String> rows = new ArrayList<>(rowsOf(command));
        final List<String> links = new ArrayList<>();
        for (final Group group : GROUPS) {
            if (rows.containsAll(group.rows())) {
                rows.removeAll(group.rows());
                links.add(group.link());
            }
        }
        return (command.parent() == ROOT ? "\n### " : "\n#### ") + command.qualifiedName().replace("everbook ", "")
            + "\n\n" + markdown(command.usageMessage().description())
            + (links.isEmpty() ? "" : " Takes the " + String.join(" and the ", links) + ".") + "\n" + table(rows);
    }

    private static List<String> rowsOf(final CommandSpec command) {
        return Stream.concat(
            command.positionalParameters().stream().map(parameter -> row(parameter.paramLabel(), parameter)),
            command.options().stream().filter(option -> !COMMON.contains(option.longestName()))
                .map(option -> row(syntax(option), option)).sorted()).toList();
    }

    private static String table(final List<String> rows) {
        return rows.isEmpty() ? "" : "\n| Argument | Description |\n|---|---|\n" + String.join("", rows);
    }

    private static String syntax(final OptionSpec option) {
        final String value = option.arity().min() == 0 ? "[" + option.paramLabel() + "]" : option.paramLabel();
        return option.longestName() + (option.typeInfo().isBoolean() ? "" : " " + value);
    }

    private static String row(final String syntax, final ArgSpec argument) {
        final String list = argument.splitRegex().isEmpty() ? "" : ",...";
        final String required = argument.required() && argument.group() == null ? "Required. " : "";
        return Stream.of("`" + syntax + list + "`", required + markdown(argument.description()))
            .map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    /** Formats quoted text, option names, wildcards and home paths as code. */
    private static String markdown(final String[] help) {
        return String.join(" ", help).replaceAll("\\B'([^']+)'\\B|(--[a-z0-9-]+|\\w+\\.\\*|~[\\w./]+)", "`$1$2`");
    }
}
