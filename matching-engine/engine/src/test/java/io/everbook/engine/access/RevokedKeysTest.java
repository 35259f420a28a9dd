package io.everbook.engine.access;

import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

class RevokedKeysTest {
    @Test
    void shouldOverwriteTheOldestAlsoAfterARestart() {
        final RevokedKeys before = new RevokedKeys();
        IntStream.rangeClosed(0, RevokedKeys.CAPACITY).forEach(i -> before.add("key" + i));
        final LongStream.Builder words = LongStream.builder();
        before.write(words);
        final RevokedKeys after = new RevokedKeys();
        after.read(words.build().iterator()::nextLong);

        after.add("newest");

        assertThat(after.count()).isEqualTo(RevokedKeys.CAPACITY);
        assertThat(IntStream.range(0, 3).mapToLong(after::at))
            .containsExactly(Keys.hash("key" + RevokedKeys.CAPACITY), Keys.hash("newest"), Keys.hash("key2"));
    }
}
