package io.everbook.venue;

import java.util.Optional;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Parses YAML into nodes, so that scalars keep their text and their line. No object is ever constructed from a tag. */
final class YamlText {
    private YamlText() {
    }

    static Value parse(final String file, final String original) {
        final String text = original.replace("\r\n", "\n").replace('\r', '\n').replace('\u00A0', ' ')
            .replaceAll("[\u200B\uFEFF\u001A]", "").lines().map(YamlText::withoutInnerTabs)
            .collect(Collectors.joining("\n", "", "\n"));
        final LoadSettings settings = LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE)
            .setMaxAliasesForCollections(Integer.MAX_VALUE).build();
        try {
            return new Value(file, new Compose(settings).composeString(text)
                .orElseThrow(() -> new VenueFileException(file + ":1: the file is empty")));
        } catch (final MarkedYamlEngineException ex) {
            final int line = line(ex.getProblemMark());
            final int start = ex.getContextMark().isPresent() ? line(ex.getContextMark()) : line;
            throw invalid(file, line, ex.getProblem()
                + (start == line ? "" : " (" + ex.getContext() + " from line " + start + ")"));
        } catch (final ReaderException ex) {
            throw invalid(file, text.substring(0, text.indexOf(ex.getCodePoint()) + 1).lines().count(),
                String.format("the character U+%04X is not allowed", ex.getCodePoint()));
        } catch (final YamlEngineException ex) {
            throw invalid(file, 1, ex.getMessage());
        } catch (final StackOverflowError ex) {
            throw invalid(file, 1, "it is nested too deeply");
        }
    }

    /** A tab in the indentation stays an error, because its width is unknown. */
    private static String withoutInnerTabs(final String line) {
        final String content = line.strip();
        return line.substring(0, line.indexOf(content)) + content.replace('\t', ' ');
    }

    static int line(final Optional<Mark> mark) {
        return mark.map(Mark::getLine).orElse(0) + 1;
    }

    private static VenueFileException invalid(final String file, final long line, final String cause) {
        return new VenueFileException(file + ":" + line + ": invalid YAML: " + cause.replaceAll("\\s+", " "));
    }
}
