package io.everbook.engine;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the manual's table of roles against the schema and against the engine's responses.
 */
class RightsTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final List<String> ROLES =
        List.of("TRADER", "RISK", "MARKET_OPS", "SYSTEM", "CUSTODY", "WITHDRAW", "ENROL", "PRICES");
    private static final List<String> SINCE_VERSION_7 = List.of("CUSTODY", "WITHDRAW", "ENROL", "PRICES");
    private static final List<String> OF_THE_FIRM_IN_VERSION_1 =
        List.of("ChangeAccount", "ChangeSession", "AdjustBalance", "SetFees");
    private static final int LAST_OF_VERSION_1 = 46;
    private static final String TITLE = row("command", ROLES);
    /** A batch has no row, because its commands are checked individually. */
    private static final String BATCH = "CommandBatch";

    @Test
    void shouldGiveEachCommandTheRolesOfTheSchema() throws Exception {
        final Map<String, List<String>> listed = new TreeMap<>();
        for (final String line : table()) {
            final List<String> cells = Stream.of(line.split("\\|", -1)).map(String::trim).toList();
            listed.put(cells.get(1),
                ROLES.stream().filter(role -> !cells.get(2 + ROLES.indexOf(role)).isEmpty()).toList());
        }
        final Map<String, List<String>> given = new TreeMap<>();
        for (final Element command : schema()) {
            final List<String> roles = List.of(command.getAttribute("semanticType").split(" "));
            given.put(command.getAttribute("name"),
                ROLES.stream().filter(role -> roles.contains(role) || roles.contains("ANY")).toList());
        }
        given.values().removeIf(List::isEmpty);
        // The schema also names RISK for these two, which only logic version 1 accepts.
        for (final String name : List.of("AdjustBalance", "SetFees")) {
            listed.put(name, Stream.concat(Stream.of("RISK"), listed.get(name).stream()).toList());
        }
        assertThat(listed).isEqualTo(given);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTellWhomTheEngineLetsEachRoleAloneReach() throws Exception {
        final List<String> answered = new ArrayList<>();
        for (final Element command : schema()) {
            final List<String> cells = ROLES.stream().map(role -> cell(command, role)).toList();
            if (!cells.stream().allMatch(String::isEmpty)) {
                answered.add(row(command.getAttribute("name"), cells));
            }
        }
        assertThat(String.join("\n", table())).isEqualTo(String.join("\n", answered));
    }

    /** Returns the reach under the newest rules, after checking that of logic version 1 against it. */
    private static String cell(final Element command, final String role) {
        final String name = command.getAttribute("name");
        final String newest = reach(command, role, MatchingEngine.LOGIC_VERSION);
        if (!SINCE_VERSION_7.contains(role)) {
            final boolean isLater = Integer.parseInt(command.getAttribute("id")) > LAST_OF_VERSION_1;
            final boolean wasWider = "RISK".equals(role) && OF_THE_FIRM_IN_VERSION_1.contains(name);
            assertThat(reach(command, role, 1)).as("%s from %s at logic version 1", name, role)
                .isEqualTo(isLater ? Reach.NOBODY : wasWider ? "firm" : newest);
        }
        return newest;
    }

    private static String reach(final Element command, final String role, final int logicVersion) {
        return new Reach(command.getAttribute("name"), Integer.parseInt(command.getAttribute("id")),
            1 << ROLES.indexOf(role), logicVersion).toString();
    }

    private static String row(final String first, final List<String> cells) {
        return "| " + first + cells.stream().map(cell -> cell.isEmpty() ? " |" : " | " + cell)
            .collect(Collectors.joining()) + " |";
    }

    private static List<String> table() throws IOException {
        final List<String> page = Files.readAllLines(ROOT.resolve("docs/reference/rules/commands-and-sessions.md"));
        assertThat(page).contains(TITLE);
        return page.subList(page.indexOf(TITLE) + 2, page.size()).stream().takeWhile(line -> !line.isEmpty()).toList();
    }

    private static List<Element> schema() throws Exception {
        final NodeList messages = DocumentBuilderFactory.newInstance().newDocumentBuilder()
            .parse(ROOT.resolve("api/src/main/sbe/everbook.xml").toFile()).getElementsByTagName("sbe:message");
        final List<Element> commands = new ArrayList<>();
        for (int i = 0; i < messages.getLength(); i++) {
            final Element message = (Element) messages.item(i);
            final boolean isCommand = message.hasAttribute("semanticType");
            if (isCommand && !BATCH.equals(message.getAttribute("name"))) {
                commands.add(message);
            }
        }
        return commands;
    }
}
