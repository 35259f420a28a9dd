package io.everbook.site.access;

import io.everbook.api.NameSyntax;
import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.engine.AccessView;
import io.everbook.files.AtomicFiles;
import io.everbook.protocol.NameKind;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.URLDecoder;
import java.net.URLEncoder;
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
import java.util.zip.CheckedOutputStream;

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
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Path file;
    private Keyring followed = Keyring.UNKNOWN;
    private Instant seen;
    private String parsed;
    private long nextPollNs = System.nanoTime();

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
            final Path unfinished = file.resolveSibling("keys.tmp");
            final CRC32C checksum = new CRC32C();
            try (Writer out = new BufferedWriter(new OutputStreamWriter(
                new CheckedOutputStream(Files.newOutputStream(unfinished), checksum), StandardCharsets.US_ASCII))) {
                if (keyring != Keyring.UNKNOWN) {
                    render(keyring.view(), names, out);
                    out.flush();
                    out.write(endLine(checksum));
                }
            }
            AtomicFiles.rename(unfinished, file);
        }
    }

    /** {@return the file's keys, cached for up to 50 ms} */
    public Keyring read() {
        if (System.nanoTime() - nextPollNs >= 0) {
            nextPollNs = System.nanoTime() + POLL_INTERVAL_NS;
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
            rows(parsed, "name").forEach(row -> names.put(parseInt(row[1]),
                URLDecoder.decode(join(List.of(row).subList(2, row.length), " "), StandardCharsets.UTF_8)));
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
        return lines + endLine(checksum);
    }

    private static String endLine(final CRC32C checksum) {
        return "end " + checksum.getValue() + '\n';
    }

    /** The text of many keys would not fit the young generation, and cause full collections, so it is streamed. */
    private static void render(final AccessView view, final Map<Integer, String> names, final Writer out)
        throws IOException {
        for (final AccessView.Firm firm : view.firms()) {
            out.write("firm " + firm.participant() + ' ' + firm.isConfiguredRevoked() + ' ' + firm.quota().connections()
                + ' ' + firm.quota().messages() + ' ' + firm.quota().questions() + '\n');
        }
        for (final AccessView.Seat seat : view.seats()) {
            out.write("seat " + seat.session() + ' ' + seat.participant() + ' ' + seat.roles() + '\n');
        }
        for (final ParticipantKey key : view.keys()) {
            out.write("key " + key.id() + ' ' + key.participant() + ' ' + key.name() + ' ' + key.proof() + ' '
                + key.rights() + ' ' + join(key.sessions(), ",") + ' ' + key.networks() + ' ' + key.expireTimeNs()
                + '\n');
        }
        out.write("approvals " + join(view.approvals(), ",") + '\n');
        for (final Map.Entry<Integer, String> name : names.entrySet()) {
            // Readers of earlier releases compute the checksum over ASCII.
            out.write("name " + name.getKey() + ' ' + (NameSyntax.isBasic(NameKind.PARTICIPANT, name.getValue())
                ? name.getValue() : URLEncoder.encode(name.getValue(), StandardCharsets.UTF_8)) + '\n');
        }
    }

    private static String join(final List<?> values, final String between) {
        return values.isEmpty() ? "" : values.stream().map(String::valueOf).collect(Collectors.joining(between));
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
