package io.everbook.cli.tunnel;

import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Writes the tunnel's files, in one directory per host and accessible only to their owner.
 * <pre>
 * DIR/site0/everbook.conf   for wg-quick
 * DIR/site0/everbook.nft    for nft
 * DIR/site0/everbook.key    the private key, if it was made here; never written again
 * </pre>
 */
final class TunnelFiles {
    /** The name of the nftables table and of the WireGuard interface, which wg-quick takes from the file name. */
    static final String INTERFACE = "everbook";

    private static final FileAttribute<Set<PosixFilePermission>> OWNERS =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
    private static final FileAttribute<Set<PosixFilePermission>> SECRET =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Map<String, String> made = new LinkedHashMap<>();
    private final Path root;

    /** Creates an instance without writing anything. The root is null if the files are only printed. */
    TunnelFiles(final Path root) {
        this.root = root;
    }

    Path path(final String host, final String suffix) {
        return root.resolve(host).resolve(INTERFACE + "." + suffix);
    }

    /**
     * Returns a host's public key, which is given, derived from a stored private key, or newly generated.
     *
     * @param given the key from the command line, or null.
     * @param wanted whether this host's files are being generated.
     */
    String publicKey(final String host, final String given, final boolean wanted) {
        final String stored = root == null || !Files.exists(path(host, "key")) ? null : read(path(host, "key"));
        if (stored != null) {
            final String kept = TunnelKey.publicOf(TunnelKey.checked(path(host, "key").toString(), stored.strip()));
            if (given != null && !given.equals(kept)) {
                throw new EverbookException(path(host, "key") + " does not match --key " + host
                    + "; remove that file if " + host + " has generated its own key");
            }
            return kept;
        }
        return given != null ? TunnelKey.checked("--key " + host, given) : make(host, wanted);
    }

    private String make(final String host, final boolean wanted) {
        if (root == null || !wanted) {
            throw new EverbookException("no key for " + host + ": pass --key " + host + "=PUBLICKEY, as printed by 'wg"
                + " pubkey' on that host, or generate all keys here with --to DIR");
        }
        made.put(host, TunnelKey.makePrivate());
        return TunnelKey.publicOf(made.get(host));
    }

    /** Writes the generated keys, and each text to its path. */
    void write(final Map<Path, String> texts) {
        texts.keySet().forEach(TunnelFiles::requireNoKeyIn);
        try {
            for (final Map.Entry<String, String> key : made.entrySet()) {
                final Path file = path(key.getKey(), "key");
                Files.createDirectories(file.getParent(), OWNERS);
                Files.createFile(file, SECRET);
                Files.writeString(file, key.getValue() + "\n", StandardOpenOption.WRITE);
            }
            for (final Map.Entry<Path, String> text : texts.entrySet()) {
                replace(text.getKey(), text.getValue());
            }
        } catch (final IOException e) {
            throw new EverbookException("cannot write the tunnel files: " + e, e);
        }
    }

    /** Protects a manually written configuration, which may hold the only copy of a private key. */
    private static void requireNoKeyIn(final Path file) {
        if (Files.exists(file) && read(file).lines().anyMatch(line -> line.strip().startsWith("PrivateKey"))) {
            throw new EverbookException(file + " holds a private key and was not overwritten; move it away first");
        }
    }

    private static void replace(final Path file, final String text) throws IOException {
        Files.createDirectories(file.getParent(), OWNERS);
        final Path temporary = Files.createTempFile(file.getParent(), INTERFACE, ".tmp", SECRET);
        Files.writeString(temporary, text);
        AtomicFiles.rename(temporary, file);
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new EverbookException("cannot read " + file + ": " + e, e);
        }
    }
}
