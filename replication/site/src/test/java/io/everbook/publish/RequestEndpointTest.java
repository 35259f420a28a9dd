package io.everbook.publish;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.testing.FreePorts;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class RequestEndpointTest {
    @ParameterizedTest
    @CsvSource({"false, 10", "false, 16777217", "true, 10"})
    void shouldRespondOverIpcOnlyToALocalRequestOnAResponseStream(
        final boolean isLocal, final int stream, @TempDir final Path directory) {
        final String channel =
            isLocal ? "aeron:ipc?term-length=64k" : "aeron:udp?term-length=64k|endpoint=" + FreePorts.endpoint();
        final List<String> refusals = new ArrayList<>();
        final UnsafeBuffer request = new UnsafeBuffer(new byte[128]);
        ReturnAddress.write(request, stream, "aeron:ipc".getBytes(UTF_8), new byte[0]);

        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(directory.resolve("aeron").toString()));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            RequestEndpoint endpoint = new RequestEndpoint(aeron, List.of(channel), Streams.MARKET_DATA_REQUESTS,
                ReaderAuthenticator.open(), refusals::add, (responses, firm) -> {
                    throw new IllegalStateException("a session was opened");
                })) {
            final Publication requests = aeron.addPublication(channel, Streams.MARKET_DATA_REQUESTS);
            PublishRig.until(() -> requests.offer(request) > 0);
            PublishRig.until(() -> endpoint.poll(System.nanoTime()) > 0);
        }

        assertThat(refusals).singleElement().asString().contains("names the response channel 'aeron:ipc'");
    }
}
