package io.everbook.site;

/**
 * A key in which the configurations of two sites differ.
 *
 * @param key     as the properties file has it.
 * @param here    the value at the site that compares, secrets as fingerprints; null: it has none.
 * @param site    the other one.
 * @param there   its value.
 * @param refusal why they can't run together, and how that key is changed; empty: they can, while sites restart one
 *                after the other.
 */
public record Difference(String key, String here, String site, String there, String refusal) {
    /** {@return whether the two can run together} */
    public boolean isAllowed() {
        return refusal.isEmpty();
    }

    /** {@return the key and both values, in words} */
    public String what() {
        return key + " is " + here + " here and " + there + " at " + site;
    }
}
