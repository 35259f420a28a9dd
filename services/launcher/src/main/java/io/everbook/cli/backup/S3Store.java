package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** A target in a bucket of an S3-compatible service. It contacts only the given endpoint, and follows no redirect. */
final class S3Store implements ObjectStore {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    /** Also ends an upload to a server that has stopped reading. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(5);
    private static final int NOT_FOUND = 404;
    private static final int PRECONDITION_FAILED = 412;

    private final S3Client client;
    private final String endpoint;
    private final String bucket;
    private final String prefix;

    /** The prefix is empty or ends with a slash. */
    S3Store(
        final String endpoint, final String region, final AwsCredentials credentials, final String bucket,
        final String prefix) {
        this.endpoint = endpoint;
        this.bucket = bucket;
        this.prefix = prefix;
        client = S3Client.builder().endpointOverride(URI.create(endpoint)).forcePathStyle(true)
            // The SDK would look these up in the environment, in ~/.aws or at the instance metadata service.
            .region(Region.of(region)).credentialsProvider(StaticCredentialsProvider.create(credentials))
            .defaultsMode(DefaultsMode.STANDARD).fipsEnabled(false).dualstackEnabled(false)
            .overrideConfiguration(all -> all.defaultProfileFile(ProfileFile.aggregator().build())
                .apiCallTimeout(REQUEST_TIMEOUT))
            // Not every provider supports chunked uploads and Amazon's additional checksums.
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .httpClientBuilder(Apache5HttpClient.builder().connectionTimeout(CONNECT_TIMEOUT)
                .useIdleConnectionReaper(false).proxyConfiguration(ProxyConfiguration.builder()
                    .useSystemPropertyValues(false).useEnvironmentVariableValues(false).build()))
            .build();
    }

    /** A bucket with object lock requires the digest. */
    @Override
    public boolean create(final String name, final byte[] content) {
        return send("write " + name, PRECONDITION_FAILED, () -> client.putObject(
            put -> put.bucket(bucket).key(prefix + name).ifNoneMatch("*").contentMD5(Md5Utils.md5AsBase64(content)),
            RequestBody.fromBytes(content))) != null;
    }

    @Override
    public byte[] read(final String name) {
        return send("read " + name, NOT_FOUND,
            () -> client.getObjectAsBytes(get -> get.bucket(bucket).key(prefix + name)).asByteArrayUnsafe());
    }

    @Override
    public List<String> list(final String folder) {
        return send("list " + folder, 0,
            () -> client.listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix + folder + '/')).contents()
                .stream().map(object -> object.key().substring(prefix.length())).toList());
    }

    @Override
    public void delete(final String name) {
        send("delete " + name, NOT_FOUND, () -> client.deleteObject(it -> it.bucket(bucket).key(prefix + name)));
    }

    /** Returns null for the tolerated status. Messages omit the request id, so that a repeated one is recognised. */
    private <T> T send(final String action, final int toleratedStatus, final Supplier<T> request) {
        final String failure = "cannot " + action + " in " + this + " at " + endpoint + ": ";
        try {
            return request.get();
        } catch (final S3Exception ex) {
            if (ex.statusCode() == toleratedStatus) {
                return null;
            }
            final AwsErrorDetails error = ex.awsErrorDetails();
            throw new EverbookException(failure + "HTTP " + ex.statusCode()
                + (error.errorCode() == null ? "" : ", " + error.errorCode() + ", " + error.errorMessage()), ex);
        } catch (final SdkException ex) {
            throw new EverbookException(failure + ex.rawMessage(), ex);
        }
    }

    @Override
    public String toString() {
        return "s3://" + bucket + '/' + prefix;
    }
}
