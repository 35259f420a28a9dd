package io.everbook.cli;

import io.everbook.api.EverbookException;
import io.everbook.cli.admin.SiteOptions;
import io.everbook.cli.support.ExitCode;
import io.everbook.site.access.SavedText;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Supplies the sites, credentials and session of the operator's commands from one properties file. A command that names
 * the sites itself ignores the whole profile, so that one exchange never receives the credentials of another.
 */
final class Profile implements IDefaultValueProvider {
    private static final List<String> KEYS =
        List.of("config", "members", "host", "partition", "credentials-file", "as-session");
    private static final Map<String, String> VARIABLES =
        Map.of("credentials-file", "EVERBOOK_CREDENTIALS", "as-session", "EVERBOOK_SESSION");
    /** Besides those with SiteOptions. Commands that run a site or rewrite its files must name it themselves. */
    private static final Set<String> COMMANDS = Set.of(
        "switchover", "promote", "standby", "replace", "doctor", "network", "participants", "market-data", "drop-copy");

    private final Map<String, String> environment;
    private final Path file;
    private Properties values;

    /** Distinguishes a faulty profile from faulty arguments. */
    private static final class InvalidProfileException extends ParameterException {
        private static final long serialVersionUID = 1;

        InvalidProfileException(final CommandLine command, final EverbookException cause) {
            super(command, cause.getMessage(), cause);
        }
    }

    Profile(final Map<String, String> environment, final Path ofMachine) {
        this.environment = environment;
        final String named = environment.get("EVERBOOK_PROFILE");
        if (named != null) {
            file = named.isEmpty() ? null : Path.of(named);
        } else {
            final Path own = (isSet("XDG_CONFIG_HOME") ? Path.of(environment.get("XDG_CONFIG_HOME"))
                : Path.of(home(), ".config")).resolve("everbook/profile");
            file = Files.exists(own) ? own : Files.isReadable(ofMachine) ? ofMachine : null;
        }
    }

    CommandLine applyTo(final CommandLine parser) {
        final IParameterExceptionHandler usual = parser.getParameterExceptionHandler();
        return parser.setDefaultValueProvider(this).setParameterExceptionHandler((error, args) -> {
            if (error instanceof InvalidProfileException) {
                error.getCommandLine().getErr().println(error.getMessage());
                return ExitCode.NOT_ABLE;
            }
            return usual.handleParseException(error, args);
        });
    }

    @Override
    public String defaultValue(final ArgSpec argument) {
        final String key = argument instanceof OptionSpec option ? option.longestName().substring(2) : "";
        final CommandSpec command = argument.command();
        if (file == null || !KEYS.contains(key) || !appliesTo(command) || isSet(VARIABLES.getOrDefault(key, ""))
            || "members".equals(key) && !hasSiteOptions(command)) {
            return null;
        }
        try {
            values = values == null ? read() : values;
        } catch (final EverbookException ex) {
            throw new InvalidProfileException(command.commandLine(), ex);
        }
        return values.getProperty(key);
    }

    private static boolean appliesTo(final CommandSpec command) {
        final String name = command.qualifiedName().split(" ")[1];
        return (hasSiteOptions(command) ? !"bench".equals(name) && !isGiven(command, "--members")
            : COMMANDS.contains(name))
            && Stream.of("--config", "--live", "--requests", "--ipc", "--help").noneMatch(it -> isGiven(command, it));
    }

    private static boolean hasSiteOptions(final CommandSpec command) {
        return command.userObject() instanceof SiteOptions
            || command.mixins().values().stream().anyMatch(Profile::hasSiteOptions);
    }

    private static boolean isGiven(final CommandSpec command, final String name) {
        return command.findOption(name) != null && !command.findOption(name).originalStringValues().isEmpty();
    }

    private boolean isSet(final String variable) {
        return !environment.getOrDefault(variable, "").isBlank();
    }

    private String home() {
        return environment.getOrDefault("HOME", System.getProperty("user.home"));
    }

    private Properties read() {
        final Properties read = SavedText.properties("the profile", file);
        for (final String key : read.stringPropertyNames()) {
            require(KEYS.contains(key), "has the unknown key '" + key + "'; expected one of " + KEYS);
            final String value = read.getProperty(key);
            require(!value.isEmpty(), "has no value for " + key);
            if ("config".equals(key) || "credentials-file".equals(key)) {
                read.setProperty(key, value.startsWith("~/") ? home() + value.substring(1)
                    : file.toAbsolutePath().resolveSibling(value).toString());
            } else if ("as-session".equals(key) || "partition".equals(key)) {
                require(value.matches("[0-9]{1,10}"), "has " + key + "=" + value + "; expected a number");
            }
        }
        require(!read.containsKey("config") || !read.containsKey("members"), "has both config and members; keep one");
        return read;
    }

    private void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException("the profile " + file + " " + otherwise);
        }
    }
}
