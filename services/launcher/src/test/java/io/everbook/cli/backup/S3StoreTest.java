package io.everbook.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.everbook.cli.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import io.everbook.site.Deadline;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import software.amazon.awssdk.utils.DateUtils;

/** A scripted service on loopback, which has neither conditional writes nor versions, and also issues credentials. */
class S3StoreTest {
    private static final String KEYS = "AWS_ACCESS_KEY_ID=id\nAWS_SECRET_ACCESS_KEY=secret\n";
    private static final String CONTAINER_URL = "aws.containerCredentialsFullUri";

    @TempDir
    private Path root;
    private final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();
    /** Each has the form STATUS CODE [RETRY-AFTER]. Status 0 drops the connection. */
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final List<String> tokens = new CopyOnWriteArrayList<>();
    private final List<String> metadataRequests = new CopyOnWriteArrayList<>();
    private volatile int versionsStatus = 501;
    private volatile boolean isLocked;
    private HttpServer server;
    private String url;
    private Path settings;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/bucket", this::serveBucket);
        server.createContext("/latest", this::serveMetadata);
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
        settings = root.resolve("backup.env");
        configure(KEYS);
    }

    @AfterEach
    void stopServer() {
        System.clearProperty(CONTAINER_URL);
        server.stop(0);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldBackUpRestoreAndPruneWithoutConditionalWrites() {
        final String target = " s3://bucket/venue --json --s3-credentials " + settings;
        try (BackedUpExchange site = new BackedUpExchange(root.resolve("site"), 0, null)) {
            for (int day = 0; day < 2; day++) {
                site.nextDay();
                assertThat(Commands.run("backup --dir " + site.directory + " --to" + target)).endsWith("exit 0");
            }
            isLocked = true;
            assertThat(Commands.run("backup prune --keep-days 0 --from" + target))
                .contains("\"deleted\":0,\"freedBytes\":0,\"retained\":3", "RetentionPolicyNotMet").endsWith("exit 0");
            isLocked = false;
            final long before = storedBytes();

            assertThat(Commands.run("backup prune --keep-days 0 --from" + target))
                .contains("\"deleted\":3,\"freedBytes\":" + (before - storedBytes()) + ",\"retained\":0");
            assertThat(Commands.run("restore --dir " + root.resolve("restored") + " --from" + target))
                .contains(Long.toHexString(site.exchange.fullHash())).endsWith("exit 0");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 400, 403, 404, 501})
    @Tag(Suite.MEDIUM)
    void shouldWorkWithoutAListOfVersions(final int status) {
        versionsStatus = status;

        TargetOptionsTest.assertWritesOnce(open());
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRepeatARequestThatFailsTemporarily() {
        final ObjectStore store = open();
        for (final List<String> next : List.of(List.of("503 SlowDown", "429 TooManyRequests", "500 InternalError"),
            List.of("0 Dropped", "400 RequestTimeout"), List.of("408 Timeout", "409 OperationAborted"))) {
            failures.addAll(next);
            assertThat(store.create("folder/" + objects.size(), new byte[1])).isTrue();
        }

        failures.addAll(List.of("403 AccessDenied", "500 InternalError"));
        assertThatThrownBy(() -> store.read("folder/0")).hasMessageContaining("HTTP 403, AccessDenied");
        assertThat(failures).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"429 TooManyRequests 2", "503 ServiceUnavailable date"})
    @Tag(Suite.MEDIUM)
    void shouldWaitAsLongAsTheServiceAsks(final String failure) {
        final ObjectStore store = open();
        store.create("folder/a", new byte[1]);
        failures.add(failure);
        final long startNs = System.nanoTime();

        assertThat(store.read("folder/a")).hasSize(1);
        assertThat(System.nanoTime() - startNs).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(1_900));
    }

    @Test
    void shouldUseTheRenewedTokenOfAFileAndSurviveItsRewriting() throws IOException {
        configure(KEYS + "AWS_SESSION_TOKEN=first");
        final ObjectStore store = open();
        store.create("folder/a", new byte[1]);
        tokens.clear();
        for (final String text : List.of("", KEYS + "AWS_SESSION_TOKEN=second")) {
            configure(text);
            store.read("folder/a");
        }

        assertThat(tokens).containsExactly("first", "second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"instance", "container"})
    @Tag(Suite.MEDIUM)
    void shouldAskForTheCredentialsOfARoleOnlyWhenToldAndRenewThem(final String role) throws IOException {
        System.setProperty(CONTAINER_URL, url + "/latest/role");
        open().list("folder");
        configure("");
        assertThatThrownBy(this::open).hasMessageContaining("AWS_ACCESS_KEY_ID is not set");
        assertThat(metadataRequests).isEmpty();
        tokens.clear();

        assertRenews(open("--s3-role", role));
        assertThat(metadataRequests)
            .contains(role.equals("instance") ? "/latest/meta-data/iam/security-credentials/role" : "/latest/role");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRunACommandForCredentialsAndRenewThem() {
        assertRenews(open("--s3-credentials-command", "echo '" + credentials("SessionToken", "token-'$$'") + "'"));
    }

    @Test
    void shouldExplainWhyThereAreNoCredentialsWithoutShowingASecret() {
        assertThatThrownBy(() -> open("--s3-credentials-command", "echo not logged in >&2; exit 1").read("a"))
            .hasMessageContainingAll("cannot get S3 credentials from --s3-credentials-command", "not logged in");
        assertThatThrownBy(() -> open("--s3-credentials-command", "echo hidden").read("a"))
            .hasMessageEndingWith("the response is not JSON");
        assertThatThrownBy(() -> open("--s3-role", "admin")).hasMessageContaining("must be instance or container");
        assertThat(tokens).isEmpty();
    }

    private void assertRenews(final ObjectStore store) {
        Deadline.await(60, () -> "a second token after " + tokens, () -> {
            store.list("folder");
            return tokens.stream().distinct().count() > 1;
        });
        assertThat(tokens).allMatch(token -> token.startsWith("token-"));
    }

    /** They expire soon. */
    private static String credentials(final String tokenField, final String token) {
        return "{\"Version\":1,\"AccessKeyId\":\"id\",\"SecretAccessKey\":\"secret\",\"" + tokenField + "\":\"" + token
            + "\",\"Expiration\":\"" + Instant.now().plusSeconds(3) + "\"}";
    }

    /** The metadata endpoint is always this test's server. */
    private void configure(final String text) throws IOException {
        Files.writeString(settings,
            "AWS_ENDPOINT_URL=" + url + "\nAWS_EC2_METADATA_SERVICE_ENDPOINT=" + url + '\n' + text);
    }

    private ObjectStore open(final String... options) {
        final List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of("--s3-credentials", settings.toString()));
        return CommandLine.populateCommand(new TargetOptions(), words.toArray(String[]::new)).open("s3://bucket");
    }

    private long storedBytes() {
        return objects.values().stream().mapToLong(bytes -> bytes.length).sum();
    }

    private void serveMetadata(final HttpExchange request) throws IOException {
        final String path = request.getRequestURI().getPath();
        metadataRequests.add(path);
        respond(request, 200,
            path.endsWith("/role") ? credentials("Token", "token-" + metadataRequests.size()) : "role");
    }

    private void serveBucket(final HttpExchange request) throws IOException {
        final byte[] body = request.getRequestBody().readAllBytes();
        final String key = request.getRequestURI().getPath().replaceFirst("/bucket/?", "");
        final String query = String.valueOf(request.getRequestURI().getQuery());
        tokens.add(String.valueOf(request.getRequestHeaders().getFirst("X-Amz-Security-Token")));
        if (!failures.isEmpty()) {
            fail(request, failures.remove().split(" "));
        } else if (request.getRequestHeaders().containsKey("If-None-Match")) {
            fail(request, "501", "NotImplemented");
        } else if (query.contains("versions") && versionsStatus != 200) {
            fail(request, Integer.toString(versionsStatus), "Refused");
        } else if (key.isEmpty()) {
            respond(request, 200, listing(query.replaceFirst(".*prefix=([^&]*).*", "$1")));
        } else if (request.getRequestMethod().equals("GET")) {
            respond(request, objects.containsKey(key) ? 200 : 404, objects.getOrDefault(key, new byte[0]));
        } else if (isLocked && objects.containsKey(key)) {
            fail(request, "403", "RetentionPolicyNotMet");
        } else {
            objects.compute(key, (name, old) -> request.getRequestMethod().equals("PUT") ? body : null);
            respond(request, 200, "");
        }
    }

    private String listing(final String prefix) {
        return objects.keySet().stream().filter(key -> key.startsWith(prefix))
            .map(key -> "<Contents><Key>" + key + "</Key><Size>" + objects.get(key).length + "</Size></Contents>")
            .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"));
    }

    private static void fail(final HttpExchange request, final String... failure) throws IOException {
        if (failure[0].equals("0")) {
            throw new IOException("the connection is dropped");
        }
        if (failure.length > 2) {
            request.getResponseHeaders().add("Retry-After", failure[2].equals("date")
                ? DateUtils.formatRfc822Date(Instant.now().plusSeconds(4)) : failure[2]);
        }
        respond(request, Integer.parseInt(failure[0]), "<Error><Code>" + failure[1] + "</Code></Error>");
    }

    private static void respond(final HttpExchange request, final int status, final String text) throws IOException {
        respond(request, status, text.getBytes(UTF_8));
    }

    private static void respond(final HttpExchange request, final int status, final byte[] body) throws IOException {
        try (request) {
            request.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            request.getResponseBody().write(body);
        }
    }
}
