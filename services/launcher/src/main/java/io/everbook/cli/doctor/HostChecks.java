package io.everbook.cli.doctor;

import io.everbook.cli.support.JavaRuntime;
import io.everbook.site.SiteRules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;

/** Checks the kernel settings, the memory, the JDK and the permissions of the configuration file. */
final class HostChecks {
    private static final long MEMORY_KIB = 1 << 20;

    private final Machine machine;
    private final Findings findings;

    HostChecks(final Machine machine, final Findings findings) {
        this.machine = machine;
        this.findings = findings;
    }

    void run(final Path file, final boolean isRunning) {
        buffer("receive-buffer", "rmem_max");
        buffer("send-buffer", "wmem_max");
        memory(isRunning ? MEMORY_KIB / 4 : MEMORY_KIB);
        final List<String> missing = machine.missingFlags();
        findings.add("jdk", missing.isEmpty(), "JDK " + Runtime.version()
            + (missing.isEmpty() ? "" : " lacks required flags"), "add these JVM flags: " + String.join(" ", missing));
        secret(file);
    }

    /** Fails only if the outcomes reader runs in the site's process. A separate process may use another JDK. */
    void compiler(final boolean keepsOutcomes) {
        final boolean isThere = machine.hasCompiler();
        findings.add("compiler", isThere || !keepsOutcomes,
            isThere ? "this Java has the compiler that the outcomes reader needs" : JavaRuntime.NO_COMPILER,
            JavaRuntime.FIX + ", or remove outcomes from the setting 'readers'");
    }

    /** A network namespace may hide the setting. */
    private void buffer(final String check, final String name) {
        final long bytes = machine.kernel("sys/net/core/" + name, "");
        findings.add(check, bytes < 0 || bytes >= SiteRules.SOCKET_BUFFER,
            "net.core." + name + (bytes < 0 ? " is not visible here" : " is " + bytes),
            "sysctl -w net.core." + name + "=" + SiteRules.SOCKET_BUFFER);
    }

    private void memory(final long neededKib) {
        final long kib = machine.kernel("meminfo", "MemAvailable:");
        findings.add("memory", kib < 0 || kib >= neededKib,
            kib < 0 ? "the available memory is not visible here" : (kib >> 10) + " MiB are available",
            "make " + (neededKib >> 10) + " MiB available: stop other programs, or use a larger host");
    }

    private void secret(final Path file) {
        try {
            final boolean isOpen = Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
            findings.add("secret", !isOpen, isOpen ? "the configuration, with the cluster secret, is world-readable"
                : "the configuration is not world-readable", "chmod o-r " + file);
        } catch (final IOException ex) {
            findings.wrong("secret", "cannot read the permissions of the configuration: " + ex, "ls -l " + file);
        }
    }
}
