package io.everbook.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A private PostgreSQL server on loopback, in a temporary directory. Thread safe.
 *
 * <p>PostgreSQL refuses to run as root, so root runs it as {@code nobody}. The caller supplies the JDBC driver. This
 * class does not use JUnit, because the test kit's commands use it too.
 */
public final class Postgres implements AutoCloseable {
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));
    private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");
    private static final int NOBODY = 65_534;
    private static final long START_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(3);

    private final Path programs = programs().orElseThrow(() -> new IllegalStateException(
        "PostgreSQL's initdb is neither on the PATH nor in /usr/lib/postgresql. Install the package postgresql."));
    /** The reservation itself listens on the first TCP port. */
    private final int port = FreePorts.reserve(2) + 1;
    private final String password;
    private final Path directory;
    private Process server;
    private Process pool;
    private int databases;

    private Postgres(final String password) throws IOException {
        this.password = password;
        directory = Files.createTempDirectory("everbook-postgres");
        if (IS_ROOT) {
            Files.setAttribute(directory, "unix:uid", NOBODY);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** {@return whether PostgreSQL's server programs are installed} */
    public static boolean isInstalled() {
        return programs().isPresent();
    }

    /** {@return whether PgBouncer is installed too} */
    public static boolean hasPool() {
        return isInstalled() && Files.isExecutable(PGBOUNCER);
    }

    /** {@return a new server with PostgreSQL's default settings, which accepts connections} */
    public static Postgres start() {
        try {
            final Postgres postgres = new Postgres(UUID.randomUUID().toString());
            postgres.initialise();
            postgres.restart();
            return postgres;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * {@return a new read-only replica, which has the transactions up to now and receives no later ones}
     *
     * @throws IOException if its files cannot be written.
     */
    public Postgres startStalledReplica() throws IOException {
        final Postgres replica = new Postgres(password);
        replica.complete("pg_basebackup", "--no-sync", "--checkpoint=fast", "-d",
            "postgresql://everbook:" + password + "@" + address());
        Files.createFile(replica.directory.resolve("data/standby.signal"));
        replica.restart();
        return replica;
    }

    /** Makes this replica a primary. */
    public void promote() {
        complete("pg_ctl", "promote");
    }

    /** {@return the id of the server's main process, whose children are all its other processes} */
    public synchronized long pid() {
        return server.pid();
    }

    /** {@return the server's IP address and port} */
    public String address() {
        return "127.0.0.1:" + port;
    }

    /**
     * Starts PgBouncer in transaction mode, with one server connection for each database, until this server is closed.
     * It replaces an earlier one.
     *
     * @return its IP address and port.
     * @throws IOException if its files cannot be written.
     */
    public synchronized String startPool() throws IOException {
        stopPool();
        final int poolPort = FreePorts.reserve(2) + 1;
        final Path users = Files.writeString(directory.resolve("users"), "\"everbook\" \"" + password + "\"\n");
        final Path config = Files.writeString(directory.resolve("pgbouncer.ini"), """
            [databases]
            * = host=127.0.0.1 port=%d
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = %s
            pool_mode = transaction
            default_pool_size = 1
            """.formatted(port, poolPort, users));
        pool = spawn(List.of(PGBOUNCER.toString(), config.toString()));
        awaitConnection(url().replace(address(), "127.0.0.1:" + poolPort), () -> { });
        return "127.0.0.1:" + poolPort;
    }

    /** {@return the JDBC URL of the default database, with the user and the password} */
    public String url() {
        return url("postgres");
    }

    /** {@return the JDBC URL of a new, empty database, with the user and the password} */
    public synchronized String newDatabase() {
        final String name = "test" + ++databases;
        try (Connection connection = DriverManager.getConnection(url()); Statement sql = connection.createStatement()) {
            sql.execute("CREATE DATABASE " + name);
            return url(name);
        } catch (final SQLException ex) {
            throw new IllegalStateException("PostgreSQL did not create the database " + name + ".", ex);
        }
    }

    /** Kills all the server's processes with SIGKILL. */
    public synchronized void kill() {
        final List<ProcessHandle> backends = server.descendants().toList();
        server.destroyForcibly().onExit().join();
        backends.forEach(ProcessHandle::destroyForcibly);
    }

    /** Starts the killed server on the same port, and waits until it has recovered and accepts connections. */
    public synchronized void restart() {
        awaitConnection(url(), () -> {
            // A server exits at once while a backend of the killed one still holds the shared memory.
            if (server == null || !server.isAlive()) {
                server = run("postgres", "-p", Integer.toString(port), "-h", "127.0.0.1", "-k", "");
            }
        });
    }

    private void awaitConnection(final String url, final Runnable beforeAttempt) {
        final long startNs = System.nanoTime();
        while (true) {
            beforeAttempt.run();
            try {
                DriverManager.getConnection(url + "&loginTimeout=30").close();
                return;
            } catch (final SQLException ex) {
                if (System.nanoTime() - startNs > START_TIMEOUT_NS) {
                    throw new IllegalStateException("PostgreSQL did not start: " + log(), ex);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }

    /** Stops the server and deletes its files. */
    @Override
    public synchronized void close() {
        if (!Files.exists(directory)) {
            return;
        }
        stopPool();
        if (server != null && server.isAlive()) {
            // Unlike SIGKILL, this releases the shared memory.
            run("pg_ctl", "stop", "-m", "immediate").onExit().join();
            kill();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private void stopPool() {
        if (pool != null) {
            pool.destroyForcibly().onExit().join();
        }
    }

    private String url(final String database) {
        return "jdbc:postgresql://" + address() + "/" + database + "?user=everbook&password=" + password;
    }

    private void initialise() throws IOException {
        final Path passwordFile = Files.writeString(directory.resolve("password"), password);
        if (IS_ROOT) {
            Files.setAttribute(passwordFile, "unix:uid", NOBODY);
        }
        complete("initdb", "--username=everbook", "--auth=scram-sha-256", "--pwfile=" + passwordFile,
            "--encoding=UTF8", "--no-locale", "--no-sync");
    }

    private void complete(final String program, final String... arguments) {
        if (run(program, arguments).onExit().join().exitValue() != 0) {
            throw new IllegalStateException("PostgreSQL's " + program + " failed: " + log());
        }
    }

    private Process run(final String program, final String... arguments) {
        return spawn(Stream.concat(
            Stream.of(programs.resolve(program).toString(), "-D", directory.resolve("data").toString()),
            Stream.of(arguments)).toList());
    }

    private Process spawn(final List<String> words) {
        final List<String> command = new ArrayList<>(
            IS_ROOT ? List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups") : List.of());
        command.addAll(words);
        try {
            return new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile())).start();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("log"));
        } catch (final IOException ex) {
            return ex.toString();
        }
    }

    private static Optional<Path> programs() {
        final Stream<Path> debian = Stream.ofNullable(new File("/usr/lib/postgresql").listFiles()).flatMap(Stream::of)
            .sorted(Comparator.reverseOrder()).map(version -> version.toPath().resolve("bin"));
        return Stream.concat(
            debian, Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)).map(Path::of))
            .filter(candidate -> Files.isExecutable(candidate.resolve("initdb"))).findFirst();
    }
}
