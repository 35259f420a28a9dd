package io.everbook.gateway.transport;

import io.everbook.api.ParticipantKey;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class KeyWatchTest {
    private final List<String> ended = new ArrayList<>();
    private final KeyWatch keys = new KeyWatch(key -> {
        throw new AssertionError("looked up " + key + " although no record has changed it");
    });

    @Test
    void shouldNotifyEachHolderOnceWhenItsCurrentKeyExpires() {
        watch("later", 2, 30);
        List.of("first", "second", "gone", "renewed").forEach(holder -> watch(holder, 2, 20));
        keys.remove("gone");
        watch("renewed", 2, 0);

        keys.expire(19);
        assertThat(ended).isEmpty();
        keys.expire(20);
        assertThat(ended).containsExactly("first KEY_ENDED", "second KEY_ENDED");
        keys.expire(1_000);
        assertThat(ended).hasSize(3).endsWith("later KEY_ENDED");
    }

    @Test
    void shouldLogOutOnlyTheCurrentHoldersOfAParticipant() {
        watch("stays", 2, 0);
        watch("moves", 2, 0);
        watch("moves", 3, 0);

        keys.onLoggedOut(2);
        assertThat(ended).containsExactly("stays LOGGED_OUT");
    }

    private void watch(final String holder, final int participant, final long expiryMs) {
        keys.put(holder,
            new ParticipantKey(1, participant, "api", "", 1, List.of(), "", TimeUnit.MILLISECONDS.toNanos(expiryMs)),
            cause -> ended.add(holder + " " + cause));
    }
}
