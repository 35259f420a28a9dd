package io.everbook.client;

/**
 * Selects the recovery steps that a client performs after a fault. Production clients perform all of them; a test
 * overrides a method to show what is lost without that step.
 */
class RecoveryPolicy {
    static final RecoveryPolicy FULL = new RecoveryPolicy();

    /** Returns whether commands missing from the log are resent. If not, their numbers are reused. */
    boolean resends() {
        return true;
    }

    /** Returns whether missed events are replayed. If not, they are skipped. */
    boolean fills() {
        return true;
    }

    /** Returns whether the logon asks for the missed events. If not, their replay takes a further round trip. */
    boolean fillsAtLogon() {
        return fills();
    }
}
