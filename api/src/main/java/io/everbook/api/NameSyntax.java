package io.everbook.api;

import io.everbook.api.internal.Internal;
import io.everbook.protocol.NameChangedDecoder;
import io.everbook.protocol.NameKind;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Defines which names are valid, and which count as the same name (NAM-1, NAM-2). This class is stateless.
 *
 * <p>The rules list ranges of characters instead of Unicode categories, so that sites on different Java versions agree.
 */
public final class NameSyntax {
    private static final Pattern ASSET = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,15}");
    private static final Pattern SYMBOL = Pattern.compile(ASSET + "/" + ASSET + "|[A-Za-z0-9][A-Za-z0-9._-]{0,39}");

    /** Leaves out what is invisible or changes the writing direction, and U+FFFD, which replaces malformed bytes. */
    private static final String BEYOND_ASCII = "\\xA1-\\xAC\\xAE-\\x{61B}\\x{61D}-\\x{1FFF}\\x{2010}-\\x{2027}"
        + "\\x{2030}-\\x{205E}\\x{2070}-\\x{D7FF}\\x{F900}-\\x{FDFF}\\x{FE10}-\\x{FEFE}\\x{FF00}-\\x{FFEF}"
        + "\\x{10000}-\\x{3FFFF}";
    private static final Pattern OTHER = Pattern.compile(
        "(?![0-9]+$|\\x{3000})[A-Za-z0-9(" + BEYOND_ASCII + "][ -~" + BEYOND_ASCII + "]*(?<![ \\x{3000}])");
    private static final Pattern BASIC_SYMBOL = Pattern.compile("(?![0-9/]+$)[^a-z]+");
    private static final Pattern BASIC_OTHER = Pattern.compile("[A-Za-z0-9._/:@ -]+");

    /** Latin, Greek, Cyrillic, Armenian, kana and Hangul, whose case and composition no longer change in Unicode. */
    private static final Pattern SETTLED_SCRIPTS = Pattern.compile("[\\x00-\\x{24F}\\x{300}-\\x{58F}\\x{1100}-\\x{11FF}"
        + "\\x{1E00}-\\x{1FFF}\\x{3040}-\\x{30FF}\\x{AC00}-\\x{D7A3}]+");
    private static final int MAX_ASCII = 0x7F;

    private NameSyntax() {
    }

    /**
     * Checks a name against the rules of the newest logic version.
     *
     * @param kind the kind of object.
     * @param name the name.
     * @return whether an object of this kind can have the name.
     */
    public static boolean isValid(final NameKind kind, final String name) {
        final Pattern form = kind == NameKind.ASSET ? ASSET : kind == NameKind.INSTRUMENT ? SYMBOL : OTHER;
        return name.getBytes(StandardCharsets.UTF_8).length <= NameChangedDecoder.nameLength()
            && form.matcher(name).matches();
    }

    /**
     * Checks a name against the narrower rules of logic version 7.
     *
     * @param kind the kind of object.
     * @param name the name.
     * @return whether that version accepts the name.
     * @hidden
     */
    @Internal
    public static boolean isBasic(final NameKind kind, final String name) {
        return isValid(kind, name)
            && (kind == NameKind.ASSET || kind == NameKind.INSTRUMENT ? BASIC_SYMBOL : BASIC_OTHER).matcher(name)
                .matches();
    }

    /**
     * Describes the valid names, for an error message.
     *
     * @param kind the kind of object.
     * @return the text that follows "expected".
     */
    public static String expected(final NameKind kind) {
        final String characters = " ASCII letters, digits and . _ -, starting with a letter or digit";
        return switch (kind) {
            case ASSET -> "up to 16" + characters;
            case INSTRUMENT -> "two asset names such as BTC/USDT, or up to 40" + characters;
            default -> "up to 40 bytes of printable text in UTF-8, starting with a letter or digit, and not only"
                + " digits";
        };
    }

    /**
     * Returns the form in which names are compared: with composed accents, with ASCII letters in capitals and other
     * letters in lower case and, for a symbol, without its slash.
     *
     * @param kind the kind of object.
     * @param name the name.
     * @return the key, which is unique within the kind.
     */
    public static String key(final NameKind kind, final String name) {
        return SETTLED_SCRIPTS.matcher(kind == NameKind.INSTRUMENT ? name.replace("/", "") : name)
            .replaceAll(run -> Matcher.quoteReplacement(fold(run.group())));
    }

    private static String fold(final String text) {
        final char[] letters = Normalizer.normalize(text, Normalizer.Form.NFC).toCharArray();
        for (int i = 0; i < letters.length; i++) {
            final char lower = Character.toLowerCase(Character.toUpperCase(letters[i]));
            letters[i] = lower <= MAX_ASCII ? Character.toUpperCase(lower) : lower;
        }
        return new String(letters);
    }

    /**
     * Reads the name of an event as UTF-8. The decoder's own {@code name()} reads only ASCII.
     *
     * @param event the event.
     * @return the name, which is empty if the object no longer has one.
     */
    public static String nameOf(final NameChangedDecoder event) {
        final byte[] field = new byte[NameChangedDecoder.nameLength()];
        event.getName(field, 0);
        return decode(field);
    }

    /**
     * Decodes a field that is padded with zeros.
     *
     * @param field the bytes of the field.
     * @return the name.
     * @hidden
     */
    @Internal
    public static String decode(final byte[] field) {
        return new String(field, StandardCharsets.UTF_8).split("\0", -1)[0];
    }
}
