package io.everbook.console;

/** An HTTP response with its content security policy. */
record Reply(int status, String type, String policy, String body) {
    static final String NOTHING = "default-src 'none'";

    static Reply text(final int status, final String line) {
        return new Reply(status, "text/plain", NOTHING, line + "\n");
    }
}
