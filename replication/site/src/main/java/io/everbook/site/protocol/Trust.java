package io.everbook.site.protocol;

/** Whether a site still has all its votes and log entries, from best to worst. Beacons carry the ordinal. */
public enum Trust {
    /** The site has all its votes and log entries. */
    INTACT,
    /** A power cut may have taken the end of its log. It does know its generation. */
    POWER_CUT,
    /** Its directory is a consistent copy of unknown age. */
    COPIED,
    /** It may have forgotten anything. */
    LOST
}
