package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.site.access.SavedText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** A mixin that opens a backup's target. An S3 target has no default endpoint and no implicit credentials. */
public final class TargetOptions {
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
            + " environment).")
    private Path file;

    /** Creates the options. */
    public TargetOptions() {
    }

    /**
     * Opens a target without contacting it.
     *
     * @param target a directory, or {@code s3://BUCKET/PREFIX}.
     * @return the target.
     * @throws EverbookException if a setting is missing or invalid.
     */
    public ObjectStore open(final String target) {
        if (!target.isBlank() && !target.matches("\\w{2,}:.*")) {
            return new DirectoryStore(Path.of(target));
        }
        final Matcher parts = BUCKET.matcher(target);
        if (!parts.matches()) {
            throw new EverbookException("the target is '" + target + "', but must be a directory or s3://BUCKET/PREFIX"
                + " with letters, digits and . _ = - between the slashes");
        }
        final Map<String, String> settings = file == null ? System.getenv() : read(file);
        final String url = endpoint(settings);
        final String id = credential(settings, "AWS_ACCESS_KEY_ID");
        final String secret = credential(settings, "AWS_SECRET_ACCESS_KEY");
        return new S3Store(url, region(settings),
            settings.getOrDefault("AWS_SESSION_TOKEN", "").isEmpty() ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, credential(settings, "AWS_SESSION_TOKEN")),
            parts.group(1), (parts.group(2) + '/').substring(1));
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

    private String credential(final Map<String, String> settings, final String name) {
        final String value = settings.getOrDefault(name, "");
        if (!value.matches("\\p{Graph}+")) {
            throw new EverbookException(name + (value.isEmpty() ? " is not set" : " is not one word of ASCII") + " in "
                + (file == null ? "the environment; set it there or in the file of --s3-credentials" : file));
        }
        return value;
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
