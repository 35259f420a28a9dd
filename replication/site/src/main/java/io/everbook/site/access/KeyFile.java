package io.everbook.site.access;

import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.engine.AccessView;
import io.everbook.files.AtomicFiles;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import static java.lang.Integer.parseInt;

/**
 * A site's file copy of the keys and quotas in the log. Readers and operators use it, and so does the site after a
 * restart until it has replayed the log. It contains no secrets and does not exist before logic version 3.
 * <pre>
 * firm PARTICIPANT CONFIGURED-REVOKED CONNECTIONS MESSAGES QUESTIONS
 * seat SESSION PARTICIPANT ROLES
 * key ID PARTICIPANT NAME PROOF RIGHTS SESSIONS NETWORKS EXPIRY
 * approvals TEMPLATES
 * name PARTICIPANT NAME
 * end CRC-32C
 * </pre>
 *
 * <p>A damaged file authorises no client until the site has rewritten it. Not thread safe.
 */
public final class KeyFile {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Path file;
    private Keyring followed = Keyring.UNKNOWN;
    private Instant seen;
    private String parsed;
    private long lookNs = System.nanoTime();

    /** Refers to the key file in a site's directory, which need not exist. */
    public KeyFile(final Path siteDirectory) {
        file = siteDirectory.resolve("keys");
    }

    /** Replaces the file atomically. */
    public void write(final Keyring keyring) throws IOException {
        write(keyring, Map.of());
    }

    /** Replaces the file atomically, and includes the participants' names. Earlier releases skip their lines. */
    public void write(final Keyring keyring, final Map<Integer, String> names) throws IOException {
        if (keyring == Keyring.NONE) {
            Files.deleteIfExists(file);
        } else {
            final String text = keyring == Keyring.UNKNOWN ? "" : sealed(render(keyring.view(), names));
            AtomicFiles.rename(Files.writeString(file.resolveSibling("keys.tmp"), text), file);
        }
    }

    /** {@return the file's keys, cached for up to 50 ms} */
    public Keyring read() {
        if (System.nanoTime() - lookNs >= 0) {
            lookNs = System.nanoTime() + LOOK_NS;
            try {
                readIfNew();
            } catch (final IOException ex) {
                followed = ex instanceof NoSuchFileException ? Keyring.NONE : Keyring.UNKNOWN;
                seen = null;
                parsed = null;
            }
        }
        return followed;
    }

    /** {@return the participants' names as of the last read} */
    public Map<Integer, String> names() {
        final Map<Integer, String> names = new TreeMap<>();
        if (parsed != null && followed != Keyring.UNKNOWN) {
            rows(parsed, "name")
                .forEach(row -> names.put(parseInt(row[1]), join(List.of(row).subList(2, row.length), " ")));
        }
        return names;
    }

    /** Two files written within a tick of the file system's clock can look alike, so a young one is read again. */
    private void readIfNew() throws IOException {
        final Instant written = Files.getLastModifiedTime(file).toInstant();
        if (!written.equals(seen)) {
            seen = Duration.between(written, Instant.now()).abs().toSeconds() > 0 ? written : null;
            final String text = Files.readString(file);
            if (!text.equals(parsed)) {
                final String lines = text.substring(0, text.lastIndexOf("\nend ") + 1);
                final boolean isIntact = !lines.isEmpty() && text.equals(sealed(lines));
                followed = isIntact ? followed.next(parse(lines)) : Keyring.UNKNOWN;
                parsed = text;
            }
        }
    }

    private static String sealed(final String lines) {
        final CRC32C checksum = new CRC32C();
        checksum.update(lines.getBytes(StandardCharsets.US_ASCII));
        return lines + line("end", checksum.getValue());
    }

    private static String render(final AccessView view, final Map<Integer, String> names) {
        final StringBuilder text = new StringBuilder();
        view.firms().forEach(firm -> text.append(line("firm", firm.participant(), firm.isConfiguredRevoked(),
            firm.quota().connections(), firm.quota().messages(), firm.quota().questions())));
        view.seats().forEach(seat -> text.append(line("seat", seat.session(), seat.participant(), seat.roles())));
        view.keys().forEach(key -> text.append(line("key", key.id(), key.participant(), key.name(), key.proof(),
            key.rights(), join(key.sessions(), ","), key.networks(), key.expireTimeNs())));
        text.append(line("approvals", join(view.approvals(), ",")));
        names.forEach((participant, name) -> text.append(line("name", participant, name)));
        return text.toString();
    }

    private static String line(final Object... words) {
        return join(List.of(words), " ") + '\n';
    }

    private static String join(final List<?> values, final String between) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(between));
    }

    private static AccessView parse(final String lines) {
        return new AccessView(
            rows(lines, "firm").map(row -> new AccessView.Firm(parseInt(row[1]), Boolean.parseBoolean(row[2]),
                new Quota(parseInt(row[3]), parseInt(row[4]), parseInt(row[5])))).toList(),
            rows(lines, "seat").map(row -> new AccessView.Seat(parseInt(row[1]), parseInt(row[2]), parseInt(row[3])))
                .toList(),
            rows(lines, "key").map(row -> new ParticipantKey(parseInt(row[1]), parseInt(row[2]), row[3], row[4],
                parseInt(row[5]), numbers(row[6]).toList(), row[7], Long.parseLong(row[8]))).toList(),
            rows(lines, "approvals").flatMap(row -> numbers(row[1])).toList());
    }

    private static Stream<String[]> rows(final String lines, final String kind) {
        return lines.lines().filter(line -> line.startsWith(kind)).map(line -> line.split(" ", -1));
    }

    private static Stream<Integer> numbers(final String text) {
        return text.isEmpty() ? Stream.of() : Stream.of(text.split(",")).map(Integer::valueOf);
    }
}
