package io.everbook.cli.serve;

import io.everbook.api.DefineSession;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.Report;
import io.everbook.engine.gate.Enrolment;
import io.everbook.files.AtomicFiles;
import io.everbook.files.PrivateDirectories;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.admin.AdminTokens;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.Reason;
import io.everbook.site.access.NewKey;
import io.everbook.site.access.SavedText;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Keeps a sandbox's HMAC master key and admin token in its directory, and gives its traders HMAC keys. */
final class SandboxSecrets {
    static final String KEY = "hmac";

    private static final int ADMIN_SESSION = Enrolment.FIRST_CUSTOMER - 1;

    private final Path tokenFile;
    private final Integer adminPort;
    private final MasterKey master;
    private final boolean isNew;

    /** A null port disables the administration endpoint. */
    SandboxSecrets(final Path directory, final Integer adminPort) {
        this.adminPort = adminPort;
        tokenFile = directory.toAbsolutePath().resolve("admin.token");
        final Path file = directory.resolve("hmac-master.key");
        isNew = Files.notExists(file);
        if (isNew) {
            write(file, MasterKey.generate().text());
        }
        master = MasterKey.read("the master key", file);
    }

    GatewayConfig addTo(final GatewayConfig config) {
        if (adminPort != null) {
            if (Files.notExists(tokenFile)) {
                write(tokenFile, AdminTokens.generate());
            }
            config.admin(new InetSocketAddress(InetAddress.getLoopbackAddress(), adminPort), ADMIN_SESSION,
                Map.of("sandbox", SavedText.secret("the admin token", tokenFile)));
        }
        return config.hmacMasterKeys(List.of(master.text()));
    }

    /** Defines the session of the administration endpoint, if that is enabled, and prints its address. */
    void startAdmin(final SandboxExchange served, final Report report) {
        if (adminPort == null) {
            return;
        }
        final Reason reason = served.submit(new DefineSession().newSession(ADMIN_SESSION)
            .participant(SandboxMarket.OPERATOR).trader(false).enrol(true));
        if (reason != Reason.NONE && reason != Reason.ALREADY_DEFINED) {
            throw new EverbookException("--admin-port needs logic version 7 and a free session, but its session was"
                + " rejected with " + reason + "; use another --dir");
        }
        report.line("administration at http://127.0.0.1:%d, token in %s", served.gateway().adminPort(), tokenFile);
        report.field("adminPort", served.gateway().adminPort());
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
