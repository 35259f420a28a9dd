package io.everbook.history;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class HistoryConfigTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "history.url=; history.url is required", "history.dir=; history.dir is required",
        "history.url=jdbc:mysql://127.0.0.1/d?password=hunter2; expected jdbc:postgresql:",
        "history.url=postgres://ann:hunter2@127.0.0.1/d; use history.user and history.passwordFile",
        "history.url=jdbc:postgresql:d?password=hunter2%; use history.user and history.passwordFile",
        "history.password=hunter2; unknown keys: [history.password]", "history.acceptGap=yes; true or false",
        "history.passwordFile=absent; cannot read history.passwordFile", "history.mtu=9000; from 1200 to 8192"})
    void shouldNameWhatIsWrongWithAFileButNoPassword(final String line, final String cause) throws IOException {
        final Path key = Files.writeString(directory.resolve("key"), "1:ed25519:" + "0".repeat(64) + "\r\n");
        final Path file = Files.writeString(directory.resolve("history.properties"), String.join(" \r\n",
            "\uFEFFhistory.url=jdbc:postgresql:d?password=hunter2&ssl=true", "history.dir=d", "history.host=127.0.0.1",
            "cluster.members=a=0@127.0.0.1:9000", "history.credentialsFile=" + key, ""));
        assertThat(HistoryConfig.load(file).database().url()).isEqualTo("jdbc:postgresql:d?ssl=true");

        Files.writeString(file, line, StandardOpenOption.APPEND);
        assertThatThrownBy(() -> HistoryConfig.load(file)).hasMessageContaining(cause)
            .hasMessageNotContaining("hunter2");
    }
}
