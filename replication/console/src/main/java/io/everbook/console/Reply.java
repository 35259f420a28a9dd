package io.everbook.console;

/** What a request gets; the policy says what a browser may load and run for it. */
record Reply(int status, String type, String policy, String body) {
    static final String NOTHING = "default-src 'none'";

    static Reply text(final int status, final String line) {
        return new Reply(status, "text/plain", NOTHING, line + "\n");
    }
}
