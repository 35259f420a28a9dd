package io.everbook.gateway.keys;

import io.everbook.api.EverbookException;
import io.everbook.api.ParticipantKey;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A gateway's master keys. New keys use the first, and the others keep older secrets valid. Immutable. */
public final class HmacSecrets {
    /** Those of a gateway that accepts no HMAC key. */
    public static final HmacSecrets NONE = new HmacSecrets(List.of());

    private final Map<String, MasterKey> masters = new LinkedHashMap<>();

    /** Parses the texts of master keys. */
    public HmacSecrets(final List<String> texts) {
        for (final String text : texts) {
            final MasterKey master = MasterKey.parse("HMAC master key number " + (masters.size() + 1), text);
            if (masters.put(master.id(), master) != null) {
                throw new EverbookException("hmac.masterKeyFiles has the master key " + master.id() + " twice");
            }
        }
    }

    /** {@return the master key for new keys, or null if there is none} */
    public MasterKey current() {
        return masters.values().stream().findFirst().orElse(null);
    }

    List<MasterKey> all() {
        return List.copyOf(masters.values());
    }

    /** {@return a key's secret, or null if it is not an HMAC key of one of these master keys} */
    public String secret(final ParticipantKey key) {
        final MasterKey master = masters.get(MasterKey.idOf(key));
        return master == null ? null : master.secret(key.participant(), key.name(), key.proof());
    }
}
