package io.everbook.gateway.keys;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class MasterKeyTest {
    private static final String KEY = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
    private static final String TEXT = "hmac-master:d6d1aff8:" + KEY;

    /** The expected value was computed with Python's hmac module. */
    @Test
    void shouldKeepTheFormulaOnWhichIssuedSecretsDepend() {
        assertThat(MasterKey.parse("file", TEXT).secret(7, "Bot", "hmac:d6d1aff8:" + "ab".repeat(16)))
            .isEqualTo("21430eb933decea631e5fddc9d213af173d5323752ae7225442aaf29e95603e2");
    }

    @Test
    void shouldRefuseABadMasterKeyWithoutQuotingIt() {
        assertThatThrownBy(() -> MasterKey.parse("file", TEXT.replace("1e1f", "1e1e")))
            .hasMessageContaining("file is damaged").hasMessageNotContaining("0a0b");
        assertThatThrownBy(() -> MasterKey.parse("file", KEY))
            .hasMessageContaining("file is not a master key").hasMessageNotContaining("0a0b");
        assertThatThrownBy(() -> new HmacSecrets(List.of(TEXT, TEXT))).hasMessageContaining("twice");
    }
}
