package io.everbook.engine;

import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import javax.xml.parsers.DocumentBuilderFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every mutant that survived PIT in a module is explained in that module's {@code surviving-mutants.txt}. The property
 * {@code everbook.mutated} names the module's directory. The name of this class keeps it out of the suites, because it
 * needs PIT's report.
 */
class SurvivorsCheck {
    private static final Set<String> SURVIVED = Set.of("SURVIVED", "NO_COVERAGE");

    private final Path module = Path.of(System.getProperty("everbook.mutated"));

    @Test
    void shouldAllBeExplained() throws Exception {
        final List<String> explained = explained();
        final List<String> unexplained = new ArrayList<>();
        final NodeList mutants = DocumentBuilderFactory.newInstance().newDocumentBuilder()
            .parse(module.resolve("target/pit-reports/mutations.xml").toFile()).getElementsByTagName("mutation");
        int killed = 0;
        for (int i = 0; i < mutants.getLength(); i++) {
            final Element mutant = (Element) mutants.item(i);
            if (!SURVIVED.contains(mutant.getAttribute("status"))) {
                killed++;
            } else if (explained.stream().noneMatch(name(mutant)::startsWith)) {
                unexplained.add(name(mutant) + " in line " + text(mutant, "lineNumber"));
            }
        }
        System.out.println(killed + " of " + mutants.getLength() + " mutants killed");
        assertThat(unexplained).isEmpty();
        assertThat(killed).isGreaterThan(mutants.getLength() * 85 / 100);
    }

    /** Class, method and mutator, or only what comes first of them. */
    private List<String> explained() throws IOException {
        return Files.readAllLines(module.resolve("src/test/resources/surviving-mutants.txt")).stream()
            .filter(line -> line.contains(": ") && !line.startsWith("#"))
            .map(line -> line.substring(0, line.indexOf(": "))).toList();
    }

    private static String name(final Element mutant) {
        return last(text(mutant, "mutatedClass")) + ' ' + text(mutant, "mutatedMethod") + ' '
            + last(text(mutant, "mutator"));
    }

    private static String text(final Element mutant, final String tag) {
        return mutant.getElementsByTagName(tag).item(0).getTextContent();
    }

    private static String last(final String qualified) {
        return qualified.substring(qualified.lastIndexOf('.') + 1);
    }
}
