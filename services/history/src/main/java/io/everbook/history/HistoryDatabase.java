package io.everbook.history;

import io.everbook.api.EverbookException;
import io.everbook.history.sql.HostSockets;
import io.everbook.journal.Platform;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.jdbc.SslMode;
import org.postgresql.ssl.DefaultJavaSSLFactory;
import org.sqlite.JDBC;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.SQLiteOpenMode;

import java.io.File;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The address of a history database in PostgreSQL or SQLite, with its credentials. It is immutable. */
public final class HistoryDatabase {
    private static final String SQLITE = "jdbc:sqlite:";
    private static final Pattern PASSWORD = Pattern.compile("(?i)password\\s*=|//[^?]*@");
    private static final Pattern PASSWORD_PARAMETER =
        Pattern.compile("(?<=[?&])password=((?:[^&%]|%\\p{XDigit}{2})*+)(&|$)");
    private static final int WRITER_TIMEOUT_MS = 30_000;
    private static final int SQLITE_BUSY_TIMEOUT_MS = 10_000;
    private static final int SQLITE_CACHE_KB = 65_536;

    private static volatile boolean isSqliteLoaded;

    private final String url;
    private final String user;
    private final String password;

    private HistoryDatabase(final String url, final String user, final String password) {
        this.url = url;
        this.user = user;
        this.password = password;
    }

    /**
     * {@return a SQLite database}
     *
     * @param file the database's file, which the writer creates.
     */
    public static HistoryDatabase sqlite(final Path file) {
        return of(SQLITE + file.toUri());
    }

    /**
     * {@return the database of a URL}
     *
     * @param url the JDBC URL.
     * @throws EverbookException if the URL is invalid.
     */
    public static HistoryDatabase of(final String url) {
        return of(url, null, null);
    }

    /**
     * {@return a database with credentials}
     *
     * @param url      {@code jdbc:postgresql://HOST:PORT[,HOST:PORT...]/DATABASE} or {@code jdbc:sqlite:FILE}.
     * @param user     the user, or null.
     * @param password the password, or null.
     * @throws EverbookException if the URL is invalid.
     */
    public static HistoryDatabase of(final String url, final String user, final String password) {
        final Matcher parameter = PASSWORD_PARAMETER.matcher(url);
        if (parameter.find()) {
            // The driver logs URLs, so it gets the password separately.
            final String decoded = URLDecoder.decode(parameter.group(1), UTF_8);
            return of(parameter.replaceFirst("").replaceFirst("[?&]$", ""), user, decoded);
        }
        final boolean isSqlite = url.startsWith(SQLITE);
        HistoryConfig.require(isSqlite || !PASSWORD.matcher(url).find(),
            "history.url has credentials in an unsupported form: use history.user and history.passwordFile");
        HistoryConfig.require(isSqlite ? !url.matches(SQLITE + "(:memory:)?") : new Driver().acceptsURL(url),
            "history.url is '" + url + "'; expected jdbc:postgresql://HOST:PORT/DATABASE or jdbc:sqlite:FILE");
        return new HistoryDatabase(url, user, password);
    }

    /** {@return the JDBC URL, which contains no password} */
    public String url() {
        return url;
    }

    /** {@return whether the database is a SQLite file} */
    public boolean isSqlite() {
        return url.startsWith(SQLITE);
    }

    /**
     * Opens a connection in auto-commit mode. It creates neither a file nor tables.
     *
     * @return the connection, which the caller closes.
     * @throws SQLException if the database is not available.
     */
    public Connection connect() throws SQLException {
        return connect(false);
    }

    Connection connect(final boolean isWriter) throws SQLException {
        if (!isSqlite()) {
            return connectToPostgres(isWriter);
        }
        loadSqlite();
        return JDBC.createConnection(url, sqliteSettings(isWriter));
    }

    private Connection connectToPostgres(final boolean isWriter) throws SQLException {
        final Properties given = Driver.parseURL(url, null);
        final Properties settings = postgresSettings(isWriter);
        if (PGProperty.PG_HOST.getOrDefault(given).contains(",")) {
            settings.setProperty("targetServerType", isWriter ? "primary" : "preferPrimary");
            settings.setProperty("socketFactory", HostSockets.class.getName());
        }
        if (needsDefaultAuthorities(given)) {
            PGProperty.SSL_FACTORY.set(settings, DefaultJavaSSLFactory.class.getName());
        }
        final Connection connection = new Driver().connect(url, settings);
        if (!PGProperty.SOCKET_TIMEOUT.isPresent(given)) {
            connection.setNetworkTimeout(Runnable::run, isWriter ? WRITER_TIMEOUT_MS : 0);
        }
        return connection;
    }

    /** The driver knows only libpq's files, so it would refuse even a server with a public certificate. */
    private static boolean needsDefaultAuthorities(final Properties given) throws SQLException {
        return SslMode.of(given).verifyCertificate()
            && Stream.of(PGProperty.SSL_ROOT_CERT, PGProperty.SSL_CERT).noneMatch(file -> file.isPresent(given))
            && !new File(System.getProperty("user.home"), ".postgresql/root.crt").exists();
    }

    private void loadSqlite() throws SQLException {
        try {
            if (!isSqliteLoaded) {
                final String name = toString().substring(SQLITE.length());
                final Path file = Path.of(name.startsWith("file:")
                    ? URLDecoder.decode(name.replaceFirst("file:(//)?", "").replace("+", "%2B"), UTF_8) : name);
                isSqliteLoaded = Platform.unpack("org.sqlite.tmpdir", file, SQLiteJDBCLoader::initialize);
            }
        } catch (final Exception | LinkageError ex) {
            throw new SQLException("cannot load SQLite's native library; set java.io.tmpdir to a writable directory"
                + " that is not mounted noexec, or use PostgreSQL: " + ex.getMessage(), ex);
        }
    }

    /** A commit that a power cut undoes is written again from the journal, so it needs no fsync. */
    private static Properties sqliteSettings(final boolean isWriter) {
        final SQLiteConfig settings = new SQLiteConfig();
        settings.setBusyTimeout(SQLITE_BUSY_TIMEOUT_MS);
        if (isWriter) {
            settings.setJournalMode(SQLiteConfig.JournalMode.WAL);
            settings.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
            settings.setCacheSize(-SQLITE_CACHE_KB);
            settings.setGetGeneratedKeys(false);
        } else {
            settings.resetOpenMode(SQLiteOpenMode.CREATE);
        }
        return settings.toProperties();
    }

    /**
     * Parameters in the URL take precedence. A pool may run each transaction on another server connection, so a session
     * has no settings and no named statements.
     */
    private Properties postgresSettings(final boolean isWriter) {
        final Properties settings = new Properties();
        Optional.ofNullable(user).ifPresent(value -> settings.setProperty("user", value));
        Optional.ofNullable(password).ifPresent(value -> settings.setProperty("password", value));
        settings.setProperty("ApplicationName", isWriter ? "everbook-history" : "everbook");
        settings.setProperty("tcpKeepAlive", "true");
        settings.setProperty("prepareThreshold", "0");
        // Without this, the driver sends the application's name in a SET statement.
        settings.setProperty("assumeMinServerVersion", "15");
        // These limit the logon at each host. With loginTimeout, a dead host would use up the time of the next ones.
        settings.setProperty("connectTimeout", Integer.toString(HostSockets.CONNECT_TIMEOUT_SECONDS));
        settings.setProperty("socketTimeout", "10");
        return settings;
    }

    /** {@return the URL without its parameters} */
    @Override
    public String toString() {
        return url.replaceFirst("\\?.*", "");
    }
}
