package io.everbook.cli.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Compresses objects. The checksum of the gzip format reveals damage. */
final class Gzip {
    private static final int BUFFER = 1 << 16;

    private Gzip() {
    }

    static byte[] compress(final byte[] content) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new Fast(bytes)) {
            out.write(content);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return bytes.toByteArray();
    }

    /** Reads an object. If it is missing or damaged, the exception names the given sequences. */
    static byte[] read(final ObjectStore store, final String name, final long first, final long last) {
        final byte[] content;
        try {
            content = store.read(name, stored -> expand(store, stored, name, first, last));
        } catch (final EncryptedStore.NotAuthenticException ex) {
            throw new DamagedBackupException(first, last, ex.getMessage());
        }
        if (content == null) {
            throw new DamagedBackupException(first, last, name + " is missing");
        }
        return content;
    }

    private static byte[] expand(
        final ObjectStore store, final byte[] stored, final String name, final long first, final long last) {
        if (EncryptedStore.isEncrypted(stored)) {
            throw Catalogue.missingKey(store);
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(stored), BUFFER)) {
            return in.readAllBytes();
        } catch (final IOException ex) {
            throw new DamagedBackupException(first, last, name + " is damaged (" + ex + ")");
        }
    }

    private static final class Fast extends GZIPOutputStream {
        Fast(final OutputStream out) throws IOException {
            super(out, BUFFER);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
