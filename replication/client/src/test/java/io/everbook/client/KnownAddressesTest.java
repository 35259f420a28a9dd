package io.everbook.client;

import io.everbook.protocol.ExchangeMovedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class KnownAddressesTest {
    private static final int FIXED_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + ExchangeMovedEncoder.BLOCK_LENGTH;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final KnownAddresses known = new KnownAddresses(sites("a=0@10.0.0.1:9000; b=1@10.0.0.2:9000"));

    @Test
    void shouldKeepEverySiteAtItsPlace() {
        final String members = "c=2@10.0.0.3:9000; a=0@10.0.0.9:9000";

        assertThat(known.inspect(buffer, 8, moved(members))).isEqualTo(FIXED_LENGTH);

        assertThat(known.all()).isEqualTo(sites("a=0@10.0.0.9:9000; b=1@10.0.0.2:9000; c=2@10.0.0.3:9000"));
        assertThat(known.takeMovedTo()).isEqualTo(sites(members));
        assertThat(known.takeMovedTo()).isEmpty();
    }

    @Test
    void shouldLearnNothingOfWhatIsCutOrUnreadable() {
        final List<SiteAddress> before = known.all();

        assertThat(known.inspect(buffer, 8, moved("c=2@10.0.0:9000"))).isEqualTo(FIXED_LENGTH);
        assertThat(known.inspect(buffer, 8, moved("c=2@10.0.0.3:9000") - 1)).isEqualTo(FIXED_LENGTH);
        assertThat(known.inspect(buffer, 8, FIXED_LENGTH)).isEqualTo(FIXED_LENGTH);

        assertThat(known.all()).isSameAs(before);
        assertThat(known.takeMovedTo()).isEmpty();
    }

    private int moved(final String members) {
        return new ExchangeMovedEncoder().wrapAndApplyHeader(buffer, 8, new MessageHeaderEncoder())
            .putMembers(members.getBytes(UTF_8), 0, members.length()).limit() - 8;
    }

    private static List<SiteAddress> sites(final String text) {
        return SiteAddress.parseAll("sites", text);
    }
}
