package io.everbook.cli.backup;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.DateUtils;

/**
 * Sends requests to a bucket of an S3-compatible service, and repeats those that fail temporarily. It contacts only the
 * given endpoint, and follows no redirect.
 */
final class S3Bucket {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    /** Covers all attempts. Also ends an upload to a server that has stopped reading. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(5);
    private static final int ATTEMPTS = 8;
    private static final BackoffStrategy BACKOFF =
        BackoffStrategy.exponentialDelayHalfJitter(Duration.ofMillis(200), Duration.ofSeconds(10));
    /** Besides the SDK's own: throttling, 500, 502, 503, 504, timeouts and broken connections. */
    private static final Set<String> TEMPORARY_CODES = Set.of("OperationAborted", "ConditionalRequestConflict");
    private static final int HTTP_REQUEST_TIMEOUT = 408;

    final String name;

    private final String endpoint;
    private final S3Client client;

    S3Bucket(final String endpoint, final String region, final AwsCredentialsProvider credentials, final String name) {
        this(endpoint, region, credentials, name, null);
    }

    /** The trust managers are null for those of the JVM. */
    S3Bucket(
        final String endpoint, final String region, final AwsCredentialsProvider credentials, final String name,
        final TrustManager[] trust) {
        this.endpoint = endpoint;
        this.name = name;
        client = S3Client.builder().endpointOverride(URI.create(endpoint)).forcePathStyle(true)
            // The SDK would look these up in the environment, in ~/.aws or at the instance metadata service.
            .region(Region.of(region)).credentialsProvider(credentials)
            .defaultsMode(DefaultsMode.STANDARD).fipsEnabled(false).dualstackEnabled(false)
            .overrideConfiguration(all -> all.defaultProfileFile(ProfileFile.aggregator().build())
                .apiCallTimeout(REQUEST_TIMEOUT).retryStrategy(retries()).addExecutionInterceptor(new RetryAfter()))
            // Not every provider supports chunked uploads and Amazon's additional checksums.
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .httpClientBuilder(Apache5HttpClient.builder().connectionTimeout(CONNECT_TIMEOUT)
                .tlsTrustManagersProvider(() -> trust)
                .useIdleConnectionReaper(false).proxyConfiguration(ProxyConfiguration.builder()
                    .useSystemPropertyValues(false).useEnvironmentVariableValues(false).build()))
            .build();
    }

    private static RetryStrategy retries() {
        return AwsRetryStrategy.standardRetryStrategy().toBuilder().maxAttempts(ATTEMPTS).circuitBreakerEnabled(false)
            .backoffStrategy(BACKOFF).throttlingBackoffStrategy(BACKOFF)
            .retryOnException(failure -> failure instanceof S3Exception ex && (ex.statusCode() == HTTP_REQUEST_TIMEOUT
                || TEMPORARY_CODES.contains(String.valueOf(ex.awsErrorDetails().errorCode()))))
            .build();
    }

    /** Sends a request. If the service refuses it, the handler returns a result instead or throws the refusal. */
    <T> T send(final String action, final Function<S3Client, T> request, final Function<S3Exception, T> handler) {
        final String failure = "cannot " + action + " at " + endpoint + ": ";
        try {
            try {
                return request.apply(client);
            } catch (final S3Exception ex) {
                return handler.apply(ex);
            }
        } catch (final S3Exception ex) {
            throw new TargetException(failure + describe(ex), ex);
        } catch (final SdkException ex) {
            throw new TargetException(failure + ex.rawMessage() + (ex.getCause() instanceof SSLHandshakeException
                ? "; for a private certificate authority, set AWS_CA_BUNDLE to its PEM file" : ""), ex);
        }
    }

    <T> T send(final String action, final Function<S3Client, T> request) {
        return send(action, request, refusal -> {
            throw refusal;
        });
    }

    /** Omits the request id, so that a repeated message is recognised. */
    static String describe(final S3Exception refusal) {
        final AwsErrorDetails error = refusal.awsErrorDetails();
        return "HTTP " + refusal.statusCode()
            + (error.errorCode() == null ? "" : ", " + error.errorCode() + ", " + error.errorMessage());
    }

    /** Delays the next request as a response asks. The SDK ignores this header. */
    private static final class RetryAfter implements ExecutionInterceptor {
        private static final long MAX_SECONDS = 120;

        private volatile long notBeforeNs = System.nanoTime();

        @Override
        public void afterTransmission(final Context.AfterTransmission context, final ExecutionAttributes attributes) {
            context.httpResponse().firstMatchingHeader("Retry-After").ifPresent(value -> notBeforeNs =
                System.nanoTime() + TimeUnit.SECONDS.toNanos(Math.min(MAX_SECONDS, seconds(value.strip()))));
        }

        private static long seconds(final String value) {
            try {
                return value.matches("\\d{1,18}") ? Long.parseLong(value)
                    : DateUtils.parseRfc822Date(value).getEpochSecond() - Instant.now().getEpochSecond();
            } catch (final DateTimeParseException malformed) {
                return 0;
            }
        }

        @Override
        public void beforeTransmission(final Context.BeforeTransmission context, final ExecutionAttributes attributes) {
            try {
                TimeUnit.NANOSECONDS.sleep(notBeforeNs - System.nanoTime());
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
