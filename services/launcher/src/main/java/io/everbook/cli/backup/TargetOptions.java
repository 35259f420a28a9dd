package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.logging.Log;
import io.everbook.site.access.SavedText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;

/** A mixin that opens a backup's target. An S3 target has no default endpoint and no implicit credentials. */
public final class TargetOptions {
    private static final Log LOGGER = Log.of(TargetOptions.class);
    private static final Pattern BUCKET = Pattern.compile("(?i)s3://(\\w[\\w.-]*)((?:/[\\w=-][\\w.=-]*)*)/?");
    private static final Pattern ENDPOINT =
        Pattern.compile("https?://([a-zA-Z0-9.-]+|\\[[\\p{XDigit}:]+])(:\\d{1,5})?/?");
    private static final Pattern SETTING = Pattern.compile(
        "(?im)^[\\h\\uFEFF]*(?:export\\h+)?(aws_\\w+|region|endpoint_url)\\h*[=:]\\h*(.*?)(?:\\h+#.*)?\\h*$");

    @Option(names = "--endpoint", paramLabel = "URL",
        description = "URL of the S3 service (default: the variable AWS_ENDPOINT_URL).")
    private String endpoint;

    @Option(names = "--region", paramLabel = "NAME",
        description = "Region of the bucket (default: the variable AWS_REGION, otherwise us-east-1).")
    private String region;

    @Option(names = "--s3-credentials", paramLabel = "FILE",
        description = "File that sets AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and the other variables (default: the"
            + " environment). Changed keys take effect at once.")
    private Path file;

    @Option(names = "--s3-role", paramLabel = "KIND",
        description = "Get credentials from the role of this 'instance' or 'container' (default: use keys, and contact"
            + " no metadata service).")
    private String role;

    @Option(names = "--s3-credentials-command", paramLabel = "COMMAND",
        description = "Shell command that prints credentials as an AWS 'credential_process' does. It runs again before"
            + " they expire.")
    private String command;

    @Option(names = "--encryption-key", paramLabel = "FILE",
        description = "File with the key that encrypts the backup, from 'openssl rand -hex 32' (default: no"
            + " encryption).")
    private Path keyFile;

    public TargetOptions() {
    }

    /**
     * Opens a target without contacting it.
     *
     * @param target a directory, or {@code s3://BUCKET/PREFIX}.
     * @throws EverbookException if a setting is missing or invalid.
     */
    public ObjectStore open(final String target) {
        return withKey(isDirectory(target) ? new DirectoryStore(Path.of(target)) : bucket(target, true, LOGGER::warn));
    }

    /** Opens a target for the backup of a directory. */
    ObjectStore openFor(final Path source, final String target, final Consumer<String> warnings) {
        return withKey(isDirectory(target) ? new DirectoryStore(Path.of(target)).apartFrom(source, warnings)
            : bucket(target, false, warnings));
    }

    private static boolean isDirectory(final String target) {
        return !target.isBlank() && !target.matches("\\w{2,}:.*");
    }

    private ObjectStore withKey(final ObjectStore store) {
        return keyFile == null ? store : new EncryptedStore(store, keyFile);
    }

    private ObjectStore bucket(final String target, final boolean isReader, final Consumer<String> warnings) {
        final Matcher parts = BUCKET.matcher(target);
        if (!parts.matches()) {
            throw new EverbookException("the target is '" + target + "', but must be a directory or s3://BUCKET/PREFIX"
                + " with letters, digits and . _ = - between the slashes");
        }
        final Map<String, String> settings = file == null ? System.getenv() : read(file);
        final String url = endpoint(settings);
        final String authorities = url.startsWith("https") ? settings.getOrDefault("AWS_CA_BUNDLE", "") : "";
        return new S3Store(new S3Bucket(url, region(settings), credentials(settings), parts.group(1),
            authorities.isEmpty() ? null : S3Credentials.trusting(Path.of(authorities))),
            (parts.group(2) + '/').substring(1), isReader, warnings);
    }

    private AwsCredentialsProvider credentials(final Map<String, String> settings) {
        if (role == null) {
            return command == null ? S3Credentials.ofKeys(settings, file) : S3Credentials.ofCommand(command);
        }
        if (command != null) {
            throw new EverbookException("specify --s3-role or --s3-credentials-command, but not both");
        }
        return switch (role.toLowerCase(Locale.ROOT)) {
            case "instance" -> S3Credentials.ofInstance(metadataEndpoint(settings));
            case "container" -> S3Credentials.ofContainer();
            default -> throw new EverbookException("--s3-role is '" + role + "', but must be instance or container");
        };
    }

    private static String metadataEndpoint(final Map<String, String> settings) {
        final String url = settings.get("AWS_EC2_METADATA_SERVICE_ENDPOINT");
        if (url != null && !ENDPOINT.matcher(url).matches()) {
            throw new EverbookException(
                "AWS_EC2_METADATA_SERVICE_ENDPOINT is '" + url + "', but must be http://HOST[:PORT]");
        }
        return url == null ? null : url.replaceFirst("/$", "");
    }

    private String endpoint(final Map<String, String> settings) {
        final String url = endpoint == null ? settings.get("AWS_ENDPOINT_URL") : endpoint;
        if (url == null || !ENDPOINT.matcher(url).matches()) {
            throw new EverbookException("--endpoint or AWS_ENDPOINT_URL is "
                + (url == null ? "not set" : "'" + url.replaceAll("//.*@", "//...@") + "'")
                + ", but an s3:// target needs https://HOST[:PORT] or http://HOST[:PORT]");
        }
        return url;
    }

    private String region(final Map<String, String> settings) {
        final String name = region != null ? region
            : settings.getOrDefault("AWS_REGION", settings.getOrDefault("AWS_DEFAULT_REGION", "us-east-1"));
        if (!name.matches("[\\w-]+")) {
            throw new EverbookException(
                "the region is '" + name + "', but --region or AWS_REGION must be a name such as eu-west-1");
        }
        return name;
    }

    /** Accepts an environment file, a shell script of exports, or a credentials file with one profile. */
    static Map<String, String> read(final Path file) {
        final Map<String, String> settings = new HashMap<>();
        SETTING.matcher(SavedText.read("the S3 credentials", file)).results().forEach(line -> {
            final String name = line.group(1).toUpperCase(Locale.ROOT).replaceFirst("^(AWS_)?", "AWS_");
            final String value = line.group(2).replaceFirst("^([\"'])(.*)\\1$", "$2");
            if (!value.equals(settings.computeIfAbsent(name, absent -> value))) {
                throw new EverbookException(file + " gives " + name + " two values; keep only one");
            }
        });
        return settings;
    }
}
