package io.everbook.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.everbook.api.EverbookException;
import io.everbook.site.access.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;

/** The sources of credentials for a bucket. Each renews them, and none falls back on another. */
final class S3Credentials {
    private S3Credentials() {
    }

    /** Returns the keys in the settings. If they are from a file, it is read again for each request. */
    static AwsCredentialsProvider ofKeys(final Map<String, String> settings, final Path file) {
        final AtomicReference<AwsCredentials> last = new AtomicReference<>(keys(settings, file));
        return () -> {
            try {
                return file != null && Files.isRegularFile(file)
                    ? last.updateAndGet(old -> keys(TargetOptions.read(file), file)) : last.get();
            } catch (final EverbookException beingRewritten) {
                return last.get();
            }
        };
    }

    private static AwsCredentials keys(final Map<String, String> settings, final Path file) {
        final String id = word(settings, "AWS_ACCESS_KEY_ID", file);
        final String secret = word(settings, "AWS_SECRET_ACCESS_KEY", file);
        return settings.getOrDefault("AWS_SESSION_TOKEN", "").isEmpty() ? AwsBasicCredentials.create(id, secret)
            : AwsSessionCredentials.create(id, secret, word(settings, "AWS_SESSION_TOKEN", file));
    }

    private static String word(final Map<String, String> settings, final String name, final Path file) {
        final String value = settings.getOrDefault(name, "");
        if (!value.matches("\\p{Graph}+")) {
            throw new EverbookException(name + (value.isEmpty() ? " is not set" : " is not one word of ASCII") + " in "
                + (file == null ? "the environment; set it there or in the file of --s3-credentials, or use --s3-role"
                    : file));
        }
        return value;
    }

    /** The endpoint of the metadata service is null for the standard one. */
    static AwsCredentialsProvider ofInstance(final String endpoint) {
        return explained("the instance's role", InstanceProfileCredentialsProvider.builder().endpoint(endpoint)
            .profileFile(ProfileFile.aggregator().build()).build());
    }

    static AwsCredentialsProvider ofContainer() {
        return explained("the container's role", ContainerCredentialsProvider.builder().build());
    }

    static AwsCredentialsProvider ofCommand(final String command) {
        return explained("--s3-credentials-command",
            ProcessCredentialsProvider.builder().command(List.of("sh", "-c", command)).build());
    }

    /** Returns trust in the certificate authorities of a PEM file, besides those of the JVM. */
    static TrustManager[] trusting(final Path file) {
        final byte[] pem = SavedText.read("AWS_CA_BUNDLE", file).replaceAll("(?m)^\\h+|\\h+$", "").getBytes(UTF_8);
        try {
            final List<Certificate> all = new ArrayList<>(
                CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem)));
            if (all.isEmpty()) {
                throw new CertificateException("it is empty");
            }
            final TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init((KeyStore) null);
            all.addAll(List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
            final KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (final Certificate certificate : all) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
            trust.init(store);
            return trust.getTrustManagers();
        } catch (final GeneralSecurityException | IOException ex) {
            throw new EverbookException(
                "AWS_CA_BUNDLE is " + file + ", which must hold certificates in PEM format: " + ex.getMessage(), ex);
        }
    }

    private static AwsCredentialsProvider explained(final String source, final AwsCredentialsProvider provider) {
        return () -> {
            try {
                return provider.resolveCredentials();
            } catch (final RuntimeException ex) {
                Throwable cause = ex;
                while (cause.getCause() != null) {
                    cause = cause.getCause();
                }
                // The parser's message quotes the response, which may hold a secret.
                throw new TargetException("cannot get S3 credentials from " + source + ": "
                    + (cause.getClass().getName().contains("jackson") ? "the response is not JSON"
                        : String.valueOf(cause.getMessage()).strip()), null);
            }
        };
    }
}
