package io.everbook.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.api.EverbookException;
import io.everbook.site.Deadline;
import io.everbook.site.generation.SyncedFile;
import io.everbook.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** SeaweedFS on loopback, behind a relay that can kill it in the middle of a request's body. */
final class S3Server implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Pattern UPLOAD = Pattern.compile("(?s)PUT \\S*/records/.*?\r\n\r\n");
    private static final int BODY_BYTES_BEFORE_KILL = 20;

    /** The reservation itself listens on the first port. */
    private final int port = FreePorts.reserve(10) + 1;
    private final ServerSocket relay = new ServerSocket(0, 0, LOOPBACK);
    private final Path directory;
    private volatile Process process;
    private volatile boolean killsNextUpload;

    S3Server(final Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        Files.writeString(directory.resolve("s3.json"), """
            {"identities": [{"name": "test", "credentials": [{"accessKey": "id", "secretKey": "secret"}],
              "actions": ["Admin", "Read", "Write", "List"]}]}""");
        Files.writeString(settings(),
            "AWS_ACCESS_KEY_ID=id\nAWS_SECRET_ACCESS_KEY=secret\nAWS_ENDPOINT_URL=" + endpoint());
        inBackground(() -> {
            while (true) {
                final Socket client = relay.accept();
                inBackground(() -> forward(client));
            }
        });
    }

    Path settings() {
        return directory.resolve("backup.env");
    }

    private String endpoint() {
        return "http://127.0.0.1:" + relay.getLocalPort();
    }

    ObjectStore store(final String secret) {
        return new S3Store(new S3Bucket(endpoint(), "us-east-1", () -> AwsBasicCredentials.create("id", secret),
            "bucket"), "other/", true, text -> { });
    }

    /** Returns once an object can be written. The server creates the bucket with the first one. */
    void start() throws IOException {
        killsNextUpload = false;
        final List<String> command = new ArrayList<>(List.of("weed", "-logtostderr", "server", "-dir=" + directory,
            "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.peers=none",
            "-master.volumeSizeLimitMB=64", "-volume.max=64", "-volume.minFreeSpace=0", "-s3", "-s3.config=s3.json",
            "-s3.port.iceberg=0", "-s3.localSocket=s3.sock", "-filer.localSocket=filer.sock"));
        int next = port;
        for (final String part : List.of("s3", "master", "volume", "filer")) {
            command.addAll(List.of("-" + part + ".port=" + next++, "-" + part + ".port.grpc=" + next++));
        }
        final Path log = directory.resolve("log");
        final ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().clear();
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        final ObjectStore store = store("secret");
        Deadline.await(120, () -> "the S3 server to start: " + SyncedFile.read(log), () -> {
            assertThat(isAlive()).as(() -> SyncedFile.read(log)).isTrue();
            try {
                return store.create("ready/" + UUID.randomUUID(), new byte[1 << 16]);
            } catch (final EverbookException starting) {
                return false;
            }
        });
    }

    void killDuringNextUpload() {
        killsNextUpload = true;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    private Void forward(final Socket client) throws IOException {
        try (client; Socket server = new Socket(LOOPBACK, port)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            inBackground(() -> {
                try (client) {
                    return server.getInputStream().transferTo(client.getOutputStream());
                }
            });
            final byte[] bytes = new byte[1 << 16];
            long remaining = Long.MAX_VALUE;
            while (remaining > 0) {
                final int length = client.getInputStream().read(bytes);
                if (length < 0) {
                    return null;
                }
                final Matcher upload = UPLOAD.matcher(new String(bytes, 0, length, UTF_8));
                remaining = killsNextUpload && upload.lookingAt() ? upload.end() + BODY_BYTES_BEFORE_KILL : remaining;
                server.getOutputStream().write(bytes, 0, (int) Math.min(length, remaining));
                remaining -= length;
            }
            process.destroyForcibly();
            return null;
        }
    }

    /** A task ends when its socket is closed. */
    private static void inBackground(final Callable<?> task) {
        final Thread thread = new Thread(new FutureTask<>(task), "s3-relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
        relay.close();
    }
}
