package io.everbook.cli;

import io.everbook.api.EverbookException;
import io.everbook.cli.log.ProcessLog;
import io.everbook.gateway.GatewayProperties;
import io.everbook.history.HistoryProperties;
import io.everbook.logging.Log;
import io.everbook.site.SiteProperties;
import io.everbook.site.config.ConfigKey;
import io.everbook.site.config.ConfigValues;
import io.everbook.site.config.Environment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports the settings in the environment by their names, never by their values. It knows the keys of all programs,
 * because the services of a host may share one environment file.
 */
final class EnvironmentCheck {
    private static final Log LOGGER = Log.of(EnvironmentCheck.class);
    /** The variables that override no key. */
    private static final List<String> OTHERS = Stream.concat(Stream.of(ProcessLog.LEVEL, ProcessLog.FORMAT), Stream.of(
        "BACKUP_ARGS", "BACKUP_TO", "CLUSTER_SECRET", "CONSOLE_ARGS", "CREDENTIALS", "DATA", "GATEWAY_ARGS", "HEALTH",
        "HEALTH_FILE", "HISTORY_ARGS", "JAVA_OPTS", "PLUGINS", "PROFILE", "RELEASED", "SESSION")
        .map(name -> "EVERBOOK_" + name)).toList();

    private final List<String> variables;
    private final List<ConfigKey<?>> keys;

    EnvironmentCheck(final Map<String, String> environment) {
        variables = new Environment(environment).names().stream().filter(name -> !OTHERS.contains(name)).sorted()
            .toList();
        keys = variables.isEmpty() ? List.of()
            : Stream.of(SiteProperties.tables(), GatewayProperties.tables(), HistoryProperties.tables())
                .flatMap(List::stream).flatMap(table -> table.keys().stream())
                // A gateway's engine.NAME would match any misspelling of a site's engine keys.
                .filter(key -> !"engine.NAME".equals(key.name())).toList();
    }

    /** Logs the variables that override keys, which an operator would not find in the file. */
    void logSettings() {
        if (!settings().isEmpty()) {
            LOGGER.info("the environment has the settings " + settings());
        }
    }

    /** Other variables with the prefix may belong to the user's scripts, so even a likely mistake is only a warning. */
    void warnOfMisspelt() {
        final List<String> known =
            Stream.concat(OTHERS.stream(), keys.stream().map(key -> Environment.variableOf(key.name()))).toList();
        for (final String variable : variables) {
            final Optional<String> near = ConfigValues.nearest(variable, known);
            final String section = variable.replaceFirst("^(EVERBOOK_[^_]*).*", "$1_");
            if (!Environment.sets(variable, keys)
                && (near.isPresent() || known.stream().anyMatch(name -> name.startsWith(section)))) {
                LOGGER.warn("the environment variable " + variable + " is unknown and is ignored"
                    + near.map(name -> "; did you mean " + name + "?").orElse(""));
            }
        }
    }

    /** A command that creates its own sites must not apply a real exchange's directories or addresses to them. */
    void requireNoSettings(final String command) {
        if (!settings().isEmpty()) {
            throw new EverbookException("'" + command + "' writes its own configuration; unset " + settings());
        }
    }

    private List<String> settings() {
        return variables.stream().filter(name -> Environment.sets(name, keys)).toList();
    }
}
