package io.everbook.perpetuals;

/** How the premium that drives funding is measured (rule FND-2). */
public enum PremiumMode {
    /** By the distance of the impact prices from the index. */
    IMPACT,
    /** By the distance of the mark from the index. */
    MARK
}
