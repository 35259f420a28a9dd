package io.everbook.engine;

import io.everbook.api.EverbookException;

/** Parses the lines of {@link EngineConfig#canonical()}. Stateless. */
final class SettingLines {
    private SettingLines() {
    }

    static void set(final EngineConfig.Builder builder, final String line, final int equals) {
        final String key = line.substring(0, Math.max(0, equals));
        if (PolicySettings.set(builder, key, line.substring(equals + 1))) {
            return;
        }
        final int value = valueOf(line, equals);
        switch (key) {
            case "partition" -> builder.partition(value);
            case "maxOrders" -> builder.maxOrders(value);
            case "maxParticipants" -> builder.maxParticipants(value);
            case "maxSessions" -> builder.maxSessions(value);
            case "maxConnections" -> builder.maxConnections(value);
            case "maxInstruments" -> builder.maxInstruments(value);
            case "maxAccounts" -> builder.maxAccounts(value);
            case "amongSites" -> {
                builder.amongSites = value != 0;
                builder.beganStandalone = value == 2;
            }
            case EngineConfig.LOGIC_KEY -> builder.logicVersion(value);
            default -> throw new EverbookException("not a setting of the engine: " + line);
        }
    }

    private static int valueOf(final String line, final int equals) {
        try {
            return Integer.parseInt(line.substring(equals + 1).trim());
        } catch (final NumberFormatException e) {
            throw new EverbookException("not a setting of the engine: " + line, e);
        }
    }
}
