package io.everbook.site.validation;

/**
 * Text from elsewhere as it may stand in a log and on a terminal: what would begin a line of its own, move the cursor
 * or turn the writing round stands there by its number. Stateless.
 */
public final class PlainText {
    private PlainText() {
    }

    /**
     * Makes text plain.
     *
     * @param text from anywhere; null is "null".
     * @return on one line; the same where nothing is to be done.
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
