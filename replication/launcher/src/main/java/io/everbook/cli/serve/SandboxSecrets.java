package io.everbook.cli.serve;

import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;
import io.everbook.files.PrivateDirectories;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.Reason;
import io.everbook.site.access.NewKey;
import io.everbook.site.access.SavedText;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Keeps a sandbox's HMAC master key in its directory, and gives its traders HMAC keys. */
final class SandboxSecrets {
    static final String KEY = "hmac";

    private final MasterKey master;
    private final boolean isNew;

    SandboxSecrets(final Path directory) {
        final Path file = directory.resolve("hmac-master.key");
        isNew = Files.notExists(file);
        if (isNew) {
            write(file, MasterKey.generate().text());
        }
        master = MasterKey.read("the master key", file);
    }

    GatewayConfig addTo(final GatewayConfig config) {
        return config.hmacMasterKeys(List.of(master.text()));
    }

    /** Returns a trader's secret, or null if an earlier release created the sandbox at an older logic version. */
    String ofTrader(final SandboxExchange served, final int trader, final Path file) {
        if (isNew || Files.notExists(file)) {
            final NewKey key = master.newKey(trader, KEY);
            if (served.submit(SandboxMarket.key(trader, KEY, key)) != Reason.NONE) {
                return null;
            }
            write(file, key.own());
        }
        return SavedText.secret("the HMAC secret", file);
    }

    private static void write(final Path file, final String secret) {
        try {
            // Only its owner can read a temporary file.
            final Path draft =
                Files.createTempFile(PrivateDirectories.create(file.toAbsolutePath().getParent()), "secret", null);
            AtomicFiles.rename(Files.writeString(draft, secret), file);
        } catch (final IOException ex) {
            throw new EverbookException("cannot write " + file + ": " + ex, ex);
        }
    }
}
