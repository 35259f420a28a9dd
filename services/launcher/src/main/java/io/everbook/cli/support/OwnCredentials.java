package io.everbook.cli.support;

import io.everbook.api.EverbookException;
import io.everbook.client.Credentials;
import io.everbook.site.access.SavedText;
import picocli.CommandLine.Option;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A mixin that reads credentials from a file or the environment, which keeps them out of the process list. */
public final class OwnCredentials {
    @Option(names = "--credentials-file", paramLabel = "FILE",
        description = "File that contains PARTICIPANT:SECRET, as written by 'everbook key --to' (default: the"
            + " credentials in the environment variable EVERBOOK_CREDENTIALS).")
    private Path file;

    /** Creates the mixin. */
    public OwnCredentials() {
    }

    /** {@return whether credentials were provided} */
    public boolean areGiven() {
        return file != null || !ofEnvironment().isEmpty();
    }

    /**
     * Reads the credentials.
     *
     * @return the participant id, a colon, and the secret or private key.
     * @throws EverbookException if the credentials are missing or malformed.
     */
    public String text() {
        if (!areGiven()) {
            throw new EverbookException("no credentials: pass --credentials-file or set EVERBOOK_CREDENTIALS");
        }
        final String text = file == null ? ofEnvironment() : SavedText.secret("--credentials-file", file);
        if (!text.matches("[0-9]{1,10}:.+")) {
            throw new EverbookException((file == null ? "EVERBOOK_CREDENTIALS" : file)
                + " must contain PARTICIPANT:SECRET, such as 2:SECRET");
        }
        return text;
    }

    /** {@return the parsed credentials, ready for signing} */
    public Credentials read() {
        return Credentials.of(text().getBytes(StandardCharsets.US_ASCII));
    }

    private static String ofEnvironment() {
        return System.getenv().getOrDefault("EVERBOOK_CREDENTIALS", "").strip();
    }
}
