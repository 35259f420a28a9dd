package io.everbook.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Opening a target contacts nothing, so these tests need no server. */
class TargetOptionsTest {
    private static final String KEYS = "AWS_ACCESS_KEY_ID=id\nAWS_SECRET_ACCESS_KEY=a/b+c=\n";

    @TempDir
    private Path root;

    @Test
    void shouldReadCredentialsInTheUsualForms() throws IOException {
        for (final String text : List.of(KEYS,
            "\uFEFF[default]\r\naws_access_key_id = id \r\n# aws_region = old\r\naws_secret_access_key = a/b+c=",
            "export AWS_ACCESS_KEY_ID='id' # backup\n\nexport AWS_SECRET_ACCESS_KEY=\"a/b+c=\"\n")) {
            assertThat(TargetOptions.read(Files.writeString(root.resolve("keys"), text)))
                .isEqualTo(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "a/b+c="));
        }
    }

    @Test
    void shouldReadTheRegionAndEndpointOfAProfile() throws IOException {
        assertThat(TargetOptions.read(Files.writeString(root.resolve("keys"), "region = a\nendpoint_url = b")))
            .isEqualTo(Map.of("AWS_REGION", "a", "AWS_ENDPOINT_URL", "b"));
        assertThatThrownBy(() -> open("s3://bucket", KEYS + "endpoint_url=http://127.0.0.1\nAWS_DEFAULT_REGION=a b"))
            .hasMessageContaining("the region is 'a b'");
    }

    @Test
    void shouldRequireExplicitAndValidSettings() throws IOException {
        final String endpoint = "AWS_ENDPOINT_URL=http://127.0.0.1\n";

        assertThat(open("s3://bucket/a/b", KEYS + endpoint)).hasToString("s3://bucket/a/b/");
        assertThat(open("s3://bucket/", KEYS + endpoint)).hasToString("s3://bucket/");
        assertThatThrownBy(() -> open("s3://bucket", KEYS)).hasMessageContaining("AWS_ENDPOINT_URL is not set");
        assertThatThrownBy(() -> open("s3://bucket", endpoint)).hasMessageContaining("AWS_ACCESS_KEY_ID is not set");
        assertThatThrownBy(() -> open("s3://bucket", KEYS + "aws_access_key_id=2")).hasMessageContaining("two values");
        for (final String target : List.of("", "s3:/bucket", "gs://bucket", "s3://bucket/../a")) {
            assertThatThrownBy(() -> open(target, KEYS + endpoint)).hasMessageContaining("s3://BUCKET/PREFIX");
        }
    }

    @Test
    void shouldNeverReplaceAFile() throws IOException {
        assertWritesOnce(open(root.toString(), ""));
        assertThat(root.resolve("folder")).isEmptyDirectory();
    }

    static void assertWritesOnce(final ObjectStore store) {
        assertThat(store.create("folder/a", new byte[] {1})).isTrue();
        assertThat(store.create("folder/a", new byte[] {2})).isFalse();
        assertThat(store.read("folder/a")).containsExactly(1);
        assertThat(store.list("folder")).containsExactly("folder/a");
        store.delete("folder/a");
        store.delete("folder/a");
        assertThat(store.read("folder/a")).isNull();
    }

    private ObjectStore open(final String target, final String settings) throws IOException {
        return CommandLine.populateCommand(new TargetOptions(), "--s3-credentials",
            Files.writeString(root.resolve("keys"), settings).toString()).open(target);
    }
}
