package io.everbook.api;

import io.everbook.protocol.NameKind;

import java.util.Locale;
import java.util.regex.Pattern;

/** Defines which names are valid, and which count as the same name (NAM-1, NAM-2). This class is stateless. */
public final class NameSyntax {
    private static final Pattern ASSET = Pattern.compile("[A-Z0-9][A-Z0-9._-]{0,15}");
    private static final Pattern SYMBOL = Pattern.compile(ASSET + "/" + ASSET + "|[A-Z0-9][A-Z0-9._-]{0,39}");
    private static final Pattern OTHER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/:@ -]{0,39}(?<! )");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private NameSyntax() {
    }

    /**
     * Checks a name. A number is not a name, so that a tool can accept either a name or an id.
     *
     * @param kind the kind of object.
     * @param name the name.
     * @return whether an object of this kind can have the name.
     */
    public static boolean isValid(final NameKind kind, final String name) {
        final Pattern form = kind == NameKind.ASSET ? ASSET : kind == NameKind.INSTRUMENT ? SYMBOL : OTHER;
        return form.matcher(name).matches() && !NUMBER.matcher(key(kind, name)).matches();
    }

    /**
     * Describes the valid names, for an error message.
     *
     * @param kind the kind of object.
     * @return the text that follows "expected".
     */
    public static String expected(final NameKind kind) {
        return switch (kind) {
            case ASSET -> "up to 16 capitals, digits and . _ -";
            case INSTRUMENT -> "two asset names such as BTC/USDT, or up to 40 capitals, digits and . _ -";
            default -> "up to 40 ASCII letters, digits, inner spaces and . _ - / : @";
        } + ", starting with a letter or digit, and not only digits";
    }

    /**
     * Returns the form in which names are compared: in capitals and, for a symbol, without its slash.
     *
     * @param kind the kind of object.
     * @param name the name.
     * @return the key, which is unique within the kind.
     */
    public static String key(final NameKind kind, final String name) {
        return (kind == NameKind.INSTRUMENT ? name.replace("/", "") : name).toUpperCase(Locale.ROOT);
    }
}
