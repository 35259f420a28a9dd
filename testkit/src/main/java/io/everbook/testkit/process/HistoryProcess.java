package io.everbook.testkit.process;

import io.everbook.api.DefineKey;
import io.everbook.api.EverbookException;
import io.everbook.api.KeyRight;
import io.everbook.cli.Everbook;
import io.everbook.engine.Genesis;
import io.everbook.site.access.NewKey;
import io.everbook.site.generation.SyncedFile;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Runs {@code everbook history} for sites on loopback. Used by the thread that runs the scenario or benchmark. */
public final class HistoryProcess implements AutoCloseable {
    /** The name of the process's configuration and logs. */
    public static final String NAME = "history";

    private final NewKey key = NewKey.pair();
    private final Workspace workspace;
    private final String url;
    private final String shared;
    private volatile ChildProcess process;

    /**
     * Writes the configuration. The sites must accept {@link #key()} before the start.
     *
     * @param workspace the directories of the run.
     * @param sites the sites whose journal is read.
     * @param url the JDBC URL of the database.
     * @param lines further settings.
     */
    public HistoryProcess(final Workspace workspace, final SiteGroup sites, final String url, final String lines) {
        this.workspace = workspace;
        this.url = url;
        shared = String.join("\n",
            "history.url=" + url, "cluster.members=" + sites.members(), "cluster.standbys=" + sites.standbys(), lines);
        SyncedFile.write(keyFile(), Genesis.OPERATOR_PARTICIPANT + ":" + key.own());
        SyncedFile.write(workspace.configuration(NAME), settings(NAME));
    }

    /** {@return the command that defines a key for the writer and for gateways} */
    public DefineKey key() {
        return new DefineKey().participant(Genesis.OPERATOR_PARTICIPANT).name(NAME).proof(key.known())
            .rights(KeyRight.TRADER, KeyRight.GATEWAY, KeyRight.JOURNAL);
    }

    /**
     * {@return the settings that a writer and a gateway have in common}
     *
     * @param prefix {@code history} or {@code gateway}.
     */
    public String settings(final String prefix) {
        return String.join("\n", shared, prefix + ".dir=" + workspace.shm().resolve(prefix),
            prefix + ".host=127.0.0.1", prefix + ".credentialsFile=" + keyFile(), "");
    }

    private Path keyFile() {
        return workspace.configuration("history-key");
    }

    /**
     * Starts the writer without waiting for it.
     *
     * @param java the command line of its JVM.
     * @return its process id.
     */
    public long start(final JavaCommand java) {
        process = ChildProcess.start(NAME,
            java.of(Everbook.class.getName(), NAME, "--config", workspace.configuration(NAME).toString()),
            workspace.logs(), line -> { });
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
            throw new EverbookException("the history writer exited; see " + workspace.logs());
        }
        return number(database, "SELECT COUNT(to_regclass('history_position'))") == 0
            ? 0 : number(database, "SELECT sequence FROM history_position");
    }

    /**
     * {@return the first value of a query, or 0 if it has no rows}
     *
     * @param database the connection.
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
