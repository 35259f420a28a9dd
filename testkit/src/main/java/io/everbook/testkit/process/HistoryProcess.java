package io.everbook.testkit.process;

import io.everbook.api.EverbookException;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Runs {@code everbook history} for sites on loopback. Used by the thread that runs the scenario or benchmark. */
public final class HistoryProcess implements AutoCloseable {
    /** The name of the command, and the prefix of its settings. */
    public static final String NAME = "history";

    private final Rig rig;
    private final String name;
    private final ReaderKey key;
    private final String url;
    private volatile ChildProcess process;

    /**
     * Prepares a writer.
     *
     * @param rig starts it, and kills it at the end of the run.
     * @param name the name of its directory, configuration and logs.
     * @param key its access to the sites.
     * @param url the JDBC URL of the database.
     */
    public HistoryProcess(final Rig rig, final String name, final ReaderKey key, final String url) {
        this.rig = rig;
        this.name = name;
        this.key = key;
        this.url = url;
    }

    /**
     * Starts the writer without waiting for it.
     *
     * @param java the command line of its JVM.
     * @param lines further settings.
     */
    public long start(final JavaCommand java, final String... lines) {
        key.configure(NAME, name, "history.url=" + url, String.join("\n", lines));
        process = rig.startService(name, java, line -> { }, NAME);
        return process.pid();
    }

    /**
     * {@return a new connection to the writer's database}
     *
     * @throws SQLException if the database is down.
     */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url);
    }

    /**
     * {@return the sequence that the database has committed}
     *
     * @param database a connection in auto-commit mode.
     * @throws EverbookException if the writer has exited.
     */
    public long sequence(final Connection database) {
        if (!process.isAlive()) {
            throw new EverbookException("the history writer exited; see " + rig.workspace().logs());
        }
        return number(database, "SELECT COUNT(to_regclass('history_position'))") == 0
            ? 0 : number(database, "SELECT sequence FROM history_position");
    }

    /**
     * {@return the first value of a query, or 0 if it has no rows}
     *
     * @param query the SQL text.
     */
    public static long number(final Connection database, final String query) {
        try (Statement statement = database.createStatement(); ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getLong(1) : 0;
        } catch (final SQLException ex) {
            throw new EverbookException(query + " failed: " + ex.getMessage(), ex);
        }
    }

    /** Kills the writer with SIGKILL. It can be started again. */
    public void kill() {
        if (process != null) {
            process.kill();
        }
    }

    @Override
    public void close() {
        kill();
    }
}
