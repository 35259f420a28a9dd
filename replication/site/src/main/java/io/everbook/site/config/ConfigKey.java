package io.everbook.site.config;

/**
 * The declaration of a configuration key. A name that ends in a placeholder in capitals, such as {@code symbol.ID},
 * stands for all keys with that prefix. A key is complete, and no longer changes, once its declaration has run.
 */
public final class ConfigKey<T> {
    /** Whether sites may have different values. The configuration reference explains how each kind is changed. */
    public enum Kind {
        LOCAL, ROLLING, INITIAL
    }

    final ValueType<T> type;
    /** The name without its placeholder, or null if it has none. */
    final String prefix;
    String defaultText;
    boolean prefersFile;
    boolean namesSetting;
    boolean isRequired;
    boolean parsesEmpty;
    private final String name;
    private final String description;
    private String whenAbsent = "";
    private Kind kind;

    ConfigKey(final String name, final ValueType<T> type, final Kind kind, final String description) {
        this.name = name;
        this.type = type;
        this.kind = kind;
        this.description = description;
        prefix = name.matches(".*\\.[A-Z]+") ? name.substring(0, name.lastIndexOf('.') + 1) : null;
    }

    /** Sets the default, which is read as if its text were in the file. */
    public ConfigKey<T> byDefault(final Object value) {
        defaultText = value.toString();
        return whenAbsent("`" + value + "`");
    }

    /** Makes the key's absence an error. */
    public ConfigKey<T> required() {
        isRequired = true;
        return whenAbsent("Required");
    }

    /** Sets the text that the reference shows as the default, where that is not a fixed value. */
    public ConfigKey<T> whenAbsent(final String text) {
        whenAbsent = text;
        return this;
    }

    /** Returns the default as the reference shows it, in Markdown. */
    public String whenAbsent() {
        return whenAbsent;
    }

    /** Takes the value from the environment only if the file has none. */
    public ConfigKey<T> prefersFile() {
        prefersFile = true;
        return this;
    }

    /** States that the placeholder stands for a setting's name, which a variable spells in capitals. */
    public ConfigKey<T> namesSetting() {
        namesSetting = true;
        return this;
    }

    /** Does not treat an empty value as absent, because the default would silently give up a guarantee. */
    public ConfigKey<T> notEmpty() {
        parsesEmpty = true;
        return this;
    }

    /** Sets a kind that differs from that of the key's table. */
    public ConfigKey<T> kind(final Kind ownKind) {
        kind = ownKind;
        return this;
    }

    /** Returns the kind, or null if the key does not belong to a site. */
    public Kind kind() {
        return kind;
    }

    /** Returns the name, including any placeholder. */
    public String name() {
        return name;
    }

    /** Returns the description in Markdown, with links relative to the configuration reference. */
    public String description() {
        return description;
    }

    boolean matches(final String written) {
        return prefix == null ? name.equals(written) : written.startsWith(prefix);
    }
}
