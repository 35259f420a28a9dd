package io.everbook.perpetuals;

/** Which money backs a position (rule MGN-1). */
public enum MarginMode {
    /** The account's available balance, which all its cross positions in that asset share. */
    CROSS,
    /** A wallet for this instrument alone. */
    ISOLATED
}
