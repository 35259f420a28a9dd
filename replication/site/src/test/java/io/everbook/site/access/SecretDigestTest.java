package io.everbook.site.access;

import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

class SecretDigestTest {
    @Test
    void shouldComputeTheSlowDigestOfAnotherSecretOnlyOnce() {
        final SecretDigest digest = SecretDigest.slow("key", SecretDigest.ofRandom("right"));
        final byte[] other = "other".getBytes(US_ASCII);
        assertThat(digest.needsSlowCheck(other)).isTrue();

        assertThat(digest.isOf(other)).isFalse();

        assertThat(digest.needsSlowCheck(other)).isFalse();
        assertThat(digest.isOf(other)).isFalse();
        assertThat(digest.isOf("right".getBytes(US_ASCII))).isTrue();
    }
}
