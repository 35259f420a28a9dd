package io.everbook.cli.csv;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Makes text safe as an unquoted CSV cell. Quotes would not stop a formula in a spreadsheet that splits at semicolons.
 * This class is stateless.
 */
public final class CsvText {
    private static final Pattern HARMLESS = Pattern.compile("\\w[\\w.:/-]*( \\w[\\w.:/-]*)*");

    private CsvText() {
    }

    /**
     * {@return the text if it is harmless, and otherwise its bytes in hexadecimal}
     *
     * @param bytes the bytes that it stands for.
     */
    public static String safe(final String text, final byte[] bytes) {
        return HARMLESS.matcher(text).matches() ? text : HexFormat.of().formatHex(bytes);
    }
}
