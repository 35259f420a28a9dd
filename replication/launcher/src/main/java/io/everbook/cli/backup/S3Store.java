package io.everbook.cli.backup;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.Credentials;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import io.everbook.api.EverbookException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A target in a bucket of an S3-compatible service. It contacts only the given endpoint, and follows no redirect. */
final class S3Store implements ObjectStore {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final long REQUEST_TIMEOUT_SECONDS = 300;
    private static final int NOT_FOUND = 404;
    private static final int PRECONDITION_FAILED = 412;
    private static final Pattern ERROR = Pattern.compile("<(?:Code|Message)>([^<\\p{Cntrl}]{1,300})");

    private final HttpClient http =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT).build();
    private final Client client;
    private final String endpoint;
    private final String bucket;
    private final String prefix;

    /** The prefix is empty or ends with a slash. */
    S3Store(
        final String endpoint, final String region, final Credentials credentials, final String bucket,
        final String prefix) {
        this.endpoint = endpoint;
        this.bucket = bucket;
        this.prefix = prefix;
        client = Client.s3().region(region).credentials(credentials).baseUrlFactory((service, anyRegion) -> endpoint)
            .httpClient((url, method, headers, body, connectMs, readMs) -> exchange(url, method, headers, body))
            .retryStatusCodes(408, 409, 429, 500, 502, 503, 504).build();
    }

    @Override
    public boolean create(final String name, final byte[] content) {
        return send("write " + name, client.path(bucket, prefix + name).method(HttpMethod.PUT)
            .header("If-None-Match", "*").header("Content-MD5", md5(content)).requestBody(content),
            PRECONDITION_FAILED).isOk();
    }

    /** A bucket with object lock requires this digest. */
    private static String md5(final byte[] content) {
        try {
            return Base64.getEncoder().encodeToString(MessageDigest.getInstance("MD5").digest(content));
        } catch (final NoSuchAlgorithmException ex) {
            throw new IllegalStateException(ex);
        }
    }

    @Override
    public byte[] read(final String name) {
        final Response response = send("read " + name, client.path(bucket, prefix + name), NOT_FOUND);
        return response.isOk() ? response.content() : null;
    }

    @Override
    public List<String> list(final String folder) {
        final List<String> names = new ArrayList<>();
        String token = null;
        do {
            final Request request = client.path(bucket).query("list-type", "2").query("prefix", prefix + folder + '/');
            final XmlElement page = XmlElement.parse(send("list " + folder,
                token == null ? request : request.query("continuation-token", token), 0).contentUtf8());
            page.childrenWithName("Contents")
                .forEach(object -> names.add(object.content("Key").substring(prefix.length())));
            token = page.content("IsTruncated").equals("true") ? page.content("NextContinuationToken") : null;
        } while (token != null);
        return names;
    }

    @Override
    public void delete(final String name) {
        send("delete " + name, client.path(bucket, prefix + name).method(HttpMethod.DELETE), NOT_FOUND);
    }

    private Response send(final String action, final Request request, final int toleratedStatus) {
        final String failure = "cannot " + action + " in " + this + " at " + endpoint + ": ";
        final Response response;
        try (ResponseInputStream in = request.responseInputStream()) {
            response = new Response(in.headers(), in.readAllBytes(), in.statusCode());
        } catch (final IOException | RuntimeException ex) {
            throw new EverbookException(failure + (ex.getCause() == null ? ex : ex.getCause()).getMessage(), ex);
        }
        if (!response.isOk() && response.statusCode() != toleratedStatus) {
            throw new EverbookException(failure + "HTTP " + response.statusCode() + ERROR
                .matcher(response.contentUtf8()).results().map(it -> ", " + it.group(1)).collect(Collectors.joining()));
        }
        return response;
    }

    /** The library's own transport follows redirects, and waits for ever if the server stops reading. */
    private ResponseInputStream exchange(
        final URL url, final String method, final Map<String, String> headers, final byte[] body) throws IOException {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url.toString())).method(method,
            body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofByteArray(body));
        headers.keySet().stream().filter(name -> !name.matches("(?i)host|content-length"))
            .forEach(name -> request.header(name, headers.get(name)));
        final CompletableFuture<HttpResponse<byte[]>> pending =
            http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        try {
            final HttpResponse<byte[]> response = pending.get(REQUEST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            final InputStream content = new ByteArrayInputStream(response.body());
            return new ResponseInputStream(content, response.statusCode(), response.headers().map(), content);
        } catch (final ExecutionException ex) {
            throw new IOException(ex.getCause());
        } catch (final TimeoutException ex) {
            throw new EverbookException("no response within " + REQUEST_TIMEOUT_SECONDS + " s");
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new EverbookException("interrupted");
        } finally {
            pending.cancel(true);
        }
    }

    @Override
    public String toString() {
        return "s3://" + bucket + '/' + prefix;
    }
}
