package io.everbook.api;

import io.everbook.api.internal.Template;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import javax.xml.parsers.DocumentBuilderFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Generates the manual's page of commands, events and reasons from the schema, and checks that the page is current.
 */
class MessagesPageTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final int FIRST_NUMBERED_EVENT = 110;
    private static final int LAST_NUMBERED_EVENT = 199;
    private static final String PAGE = """
        # Commands, events and reasons

        This page lists every command, event and reason code. It is generated from the
        [SBE schema](../../api/src/main/sbe/everbook.xml), which also defines their fields and the messages of the
        feeds. Ids such as SEQ-1 refer to the [matching rules](rules/README.md#index-of-rule-ids).

        <!-- Do not edit. Change the schema, run MessagesPageTest, and copy api/target/messages.md here. -->

        ## Commands

        A session numbers its commands, except those described as unnumbered. The
        [table of roles](rules/commands-and-sessions.md#who-may-send-what) shows which sessions may send each command.

        %s

        ## Events

        Each event is addressed to one session and numbered within it, so a client can fetch the events that it missed.
        An event's decoder in `io.everbook.protocol` has the same name, for example `OrderAcceptedDecoder`.

        %s

        ## Signals

        A signal is an unnumbered event that is sent to a connection. It is never replayed.

        %s

        ## Reject reasons

        `CommandRejected` and `CommandRefused` carry a `Reason`. A rejected command was decided and has used its
        command number, whereas a refused command was not decided. If several reasons apply, the
        [order of the checks](rules/orders.md#checks-of-a-new-order-seq-2) determines which is reported.

        %s

        ## End reasons

        `OrderCancelled` and `OrderExpired` carry an `EndReason`. An order that fills has none.

        %s

        ## State reasons

        `InstrumentStateChanged` and the market data message `FeedState` carry a `StateReason`.

        %s
        """;

    @Test
    void shouldListEveryCommandEventAndReasonAsTheSchemaDescribesIt() throws Exception {
        final Element schema = DocumentBuilderFactory.newInstance().newDocumentBuilder()
            .parse(ROOT.resolve("api/src/main/sbe/everbook.xml").toFile()).getDocumentElement();
        final String expected = PAGE.formatted(
            versioned("command", Template.COMMANDS, messages(schema, "commandHeader")),
            versioned("event", Template.EVENTS, messages(schema, "eventHeader").filter(MessagesPageTest::isNumbered)),
            table("signal", "template id", messages(schema, "eventHeader").filter(event -> !isNumbered(event))),
            reasons(schema, "Reason"), reasons(schema, "EndReason"), reasons(schema, "StateReason"));
        Files.writeString(ROOT.resolve("api/target/messages.md"), expected);

        assertThat(ROOT.resolve("docs/reference/messages.md"))
            .as("to regenerate the page, run: cp api/target/messages.md docs/reference/messages.md")
            .hasContent(expected);
    }

    private static boolean isNumbered(final Element event) {
        final int id = Integer.parseInt(event.getAttribute("id"));
        return id >= FIRST_NUMBERED_EVENT && id <= LAST_NUMBERED_EVENT;
    }

    private static Stream<Element> messages(final Element schema, final String header) {
        return elements(schema, "sbe:message").filter(message ->
            elements(message, "field").anyMatch(field -> header.equals(field.getAttribute("type"))));
    }

    private static String reasons(final Element schema, final String name) {
        return table("reason", "code", elements(schema, "enum").filter(type -> name.equals(type.getAttribute("name")))
            .flatMap(type -> elements(type, "validValue")));
    }

    private static String versioned(final String kind, final List<Template> templates, final Stream<Element> rows) {
        final Map<String, Integer> versions =
            templates.stream().collect(toMap(template -> Integer.toString(template.id()), Template::logicVersion));
        return "| " + kind + " | template id | since logic version | description |\n|---|--:|--:|---|\n"
            + rows.map(message -> row(message, versions.get(message.getAttribute("id")) + " | "))
            .collect(joining("\n"));
    }

    private static String table(final String kind, final String number, final Stream<Element> rows) {
        return "| " + kind + " | " + number + " | description |\n|---|--:|---|\n"
            + rows.map(element -> row(element, "")).collect(joining("\n"));
    }

    private static String row(final Element element, final String moreCells) {
        final String name = element.getAttribute("name");
        final String number = element.hasAttribute("id") ? element.getAttribute("id") : element.getTextContent();
        final String description = element.getAttribute("description");
        assertThat(description).as("the schema's description of " + name).isNotBlank();
        return "| `" + name + "` | " + number + " | " + moreCells + description + " |";
    }

    private static Stream<Element> elements(final Element parent, final String tag) {
        final NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
    }
}
