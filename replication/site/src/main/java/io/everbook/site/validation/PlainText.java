package io.everbook.site.validation;

/**
 * Escapes untrusted text for logs and terminals. Characters that could start a new line, move the cursor or change the
 * writing direction are replaced with Unicode escapes. Stateless.
 */
public final class PlainText {
    private PlainText() {
    }

    /**
     * Escapes a text.
     *
     * @param text from anywhere; null is "null".
     * @return a single line; the same text if nothing needs escaping.
     */
    public static String of(final Object text) {
        final String given = String.valueOf(text);
        if (given.codePoints().noneMatch(PlainText::isHidden)) {
            return given;
        }
        final StringBuilder plain = new StringBuilder();
        given.codePoints().forEach(code -> {
            if (isHidden(code)) {
                Character.toString(code).chars().forEach(half -> plain.append(String.format("\\u%04x", half)));
            } else {
                plain.appendCodePoint(code);
            }
        });
        return plain.toString();
    }

    private static boolean isHidden(final int code) {
        return switch (Character.getType(code)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR,
                Character.SURROGATE -> true;
            default -> false;
        };
    }
}
