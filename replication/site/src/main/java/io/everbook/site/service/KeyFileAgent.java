package io.everbook.site.service;

import io.everbook.api.ParticipantKey;
import io.everbook.logging.Log;
import io.everbook.site.SiteConfig;
import io.everbook.site.access.KeyFile;
import io.everbook.site.access.Keyring;
import io.everbook.site.aeron.validation.Refusals;
import io.everbook.site.state.Seed;
import io.everbook.site.state.SiteState;
import org.agrona.concurrent.Agent;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Writes changed keys to the site's {@link KeyFile}. It runs on the inquiry thread so that the service does not wait
 * for the disk.
 */
public final class KeyFileAgent implements Agent {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** Each write covers all keys, so a steady flow of new customers would otherwise occupy the thread. */
    private static final long INTERVAL_PER_KEY_NS = TimeUnit.MICROSECONDS.toNanos(20);

    private final Refusals failures;
    private final KeyFile file;
    private final SiteState state;
    private Keyring written;
    private Map<Integer, String> writtenNames;
    private long nextNs = System.nanoTime();

    /** Starts with the stored keys. A seeded site receives records before it learns of any key. */
    KeyFileAgent(final SiteConfig config, final SiteState state, final Log errors) {
        this.state = state;
        failures = new Refusals("writes of the key file", errors::warn);
        file = new KeyFile(config.directory());
        written = file.read();
        writtenNames = file.names();
        state.participantNames(writtenNames);
        final boolean isSeeded = state.fresh() && !Seed.NONE.equals(Seed.read(config.directory()));
        state.keyring(isSeeded ? Keyring.UNKNOWN : written);
    }

    /** Warns of the lines of the configuration that are still in force. */
    public static void warnOfConfigured(final SiteConfig config, final Keyring keyring, final Log errors) {
        final List<Integer> open = config.participants().ids().stream()
            .filter(participant -> keyring.holds(ParticipantKey.configured(participant), 0)).toList();
        if (!open.isEmpty()) {
            errors.warn("auth." + open.get(0)
                + (open.size() > 1 ? " (and " + (open.size() - 1) + " more)" : "")
                + " is authorised for all sessions of its participant, from any address and without expiry: create"
                + " keys with 'everbook participants key', then revoke 'auth'");
        }
    }

    @Override
    public int doWork() {
        if (isWritten() || System.nanoTime() - nextNs < 0) {
            return 0;
        }
        write(state.keyring());
        nextNs = System.nanoTime() + INTERVAL_NS + INTERVAL_PER_KEY_NS * state.keyring().view().keys().size();
        return 1;
    }

    private boolean isWritten() {
        return state.keyring() == written && state.participantNames() == writtenNames;
    }

    private void write(final Keyring keyring) {
        try {
            final Map<Integer, String> names = state.participantNames();
            file.write(keyring, names);
            writtenNames = names;
            written = keyring;
        } catch (final IOException ex) {
            failures.add("readers continue to use the previous keys: " + ex);
        }
    }

    @Override
    public void onClose() {
        if (!isWritten()) {
            write(state.keyring());
        }
    }

    @Override
    public String roleName() {
        return "keys";
    }
}
