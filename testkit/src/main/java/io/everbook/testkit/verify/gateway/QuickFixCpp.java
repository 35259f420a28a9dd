package io.everbook.testkit.verify.gateway;

import io.everbook.api.EverbookException;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.testkit.process.ChildProcess;
import quickfix.SessionID;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * QuickFIX C++ in a child process, which is compiled from a resource against the installed library. Its sessions log on
 * with a password.
 */
final class QuickFixCpp implements FixEngine {
    static final String NAME = "QuickFIX C++";

    private static final String PROGRAM = "quickfix-client";
    private static final long COMPILE_TIMEOUT_MS = 180_000;

    private final Map<String, FixTrader> clients = new HashMap<>();
    private final ChildProcess process;

    QuickFixCpp(final Providers providers, final List<FixTrader> sessions) {
        sessions.forEach(client -> clients.put(client.session().toString(), client));
        final Path logs = providers.workspace().logs();
        final Path settings = providers.workspace().configuration(PROGRAM);
        final Path program = settings.resolveSibling(PROGRAM);
        try {
            final Path source = extract(PROGRAM + ".cpp", settings.getParent());
            if (!runCompiler(logs, source.toString(), "-o", program.toString(), "-lquickfix", "-lpthread")) {
                throw new EverbookException("cannot compile " + source + "; see " + logs.resolve("compiler.err"));
            }
            // QuickFIX resets its numbers at the end of a session's day, so that day starts just before the run.
            final String dayStart =
                LocalTime.now(ZoneOffset.UTC).minusMinutes(1).format(DateTimeFormatter.ofPattern("HH:mm:ss"));
            Files.writeString(settings, FixEngine.settings(sessions,
                client -> List.of(
                    "LogonFields=553=" + SandboxMarket.PASSWORD + "|554=" + providers.password(client.id())),
                logs, "StartTime=" + dayStart, "EndTime=" + dayStart,
                "DataDictionary=" + extract("/" + DICTIONARY, settings.getParent()),
                "FileStorePath=" + providers.workspace().shm().resolve(PROGRAM)));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        process = ChildProcess.start(PROGRAM, List.of(program.toString(), settings.toString()), logs, this::onLine);
    }

    /** Returns the reason why this machine cannot build the client, if there is one. */
    static Optional<String> missingTool(final Path logs) {
        try {
            return runCompiler(logs, "-M", "-include", "quickfix/Application.h", "-x", "c++", "/dev/null")
                ? Optional.empty() : Optional.of("the QuickFIX headers were not found; install libquickfix-dev");
        } catch (final UncheckedIOException ex) {
            return Optional.of("g++ was not found; install g++ and libquickfix-dev");
        }
    }

    /** The headers of QuickFIX 1.15 have exception specifications, which C++17 no longer allows. */
    private static boolean runCompiler(final Path logs, final String... arguments) {
        final List<String> command = new ArrayList<>(List.of("g++", "-std=c++14", "-Wno-deprecated"));
        command.addAll(List.of(arguments));
        try (ChildProcess compiler = ChildProcess.start("compiler", command, logs, line -> { })) {
            return compiler.awaitExit(COMPILE_TIMEOUT_MS) && compiler.exitCode() == 0;
        }
    }

    private static Path extract(final String resource, final Path directory) throws IOException {
        try (InputStream bytes = QuickFixCpp.class.getResourceAsStream(resource)) {
            return Files.write(directory.resolve(Path.of(resource).getFileName()), bytes.readAllBytes());
        }
    }

    private void onLine(final String line) {
        final String[] words = line.split(" ", 3);
        if ("IN".equals(words[1])) {
            clients.get(words[0]).onReceived(words[2]);
        } else if ("OUT".equals(words[1])) {
            clients.get(words[0]).onSent(words[2]);
        }
    }

    @Override
    public void send(final SessionID session, final String type, final String fields) {
        process.writeLine(session + " " + type + " " + fields);
    }

    @Override
    public void alterNextLogon(final SessionID session, final String fields) {
        send(session, "A", fields);
    }

    @Override
    public void close() {
        process.close();
    }
}
