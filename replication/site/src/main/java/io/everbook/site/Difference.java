package io.everbook.site;

/**
 * A setting that differs between the configurations of two sites.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Run {@code everbook doctor}
 * instead.
 *
 * @param key the key in the properties file.
 * @param here the local value, or null if it is not set; a secret is shown as its fingerprint.
 * @param site the name of the other site.
 * @param there the value at the other site.
 * @param refusal why the sites cannot run together and how to change the setting; empty if the difference is allowed
 *     during a rolling restart.
 * @hidden
 */
public record Difference(String key, String here, String site, String there, String refusal) {
    /** {@return whether the two sites can run together} */
    public boolean isAllowed() {
        return refusal.isEmpty();
    }

    /** {@return a description with the key and both values} */
    public String what() {
        return key + " is " + here + " here and " + there + " at " + site;
    }
}
