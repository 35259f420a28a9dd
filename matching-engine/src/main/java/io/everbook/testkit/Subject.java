package io.everbook.testkit;

/** What a check examines, with the wording of its failures. */
enum Subject {
    /** States are compared at the snapshots. */
    POLICIES("a policy", "the policies are not deterministic",
        "the risk policy does not survive the snapshot at sequence %s."
            + " Its write() must write all of its state, and read() must restore the same words in order"),
    /** States are compared after every record, because a table write has no event. */
    EXTENSION("an extension or a policy", "the extension is not deterministic",
        "the extension does not survive the snapshot at sequence %s."
            + " It must keep all of its state in tables, and none in instance or static fields");

    final String culprit;
    final String notDeterministic;
    final String lostState;

    Subject(final String culprit, final String notDeterministic, final String lostState) {
        this.culprit = culprit;
        this.notDeterministic = notDeterministic;
        this.lostState = lostState;
    }
}
