package io.everbook.cli;

import io.everbook.api.EverbookException;
import io.everbook.cli.admin.LimitsCommand;
import io.everbook.cli.admin.ReopenCommand;
import io.everbook.cli.admin.SafetyCommand;
import io.everbook.cli.admin.UpgradeCommand;
import io.everbook.cli.admin.VenueCommand;
import io.everbook.cli.backup.BackupCommand;
import io.everbook.cli.backup.RestoreCommand;
import io.everbook.cli.cluster.ConfigCommand;
import io.everbook.cli.cluster.PromoteCommand;
import io.everbook.cli.cluster.QuarantineCommand;
import io.everbook.cli.cluster.ReplaceCommand;
import io.everbook.cli.cluster.StandbyCommand;
import io.everbook.cli.cluster.StatusCommand;
import io.everbook.cli.cluster.SwitchoverCommand;
import io.everbook.cli.daily.CancelCommand;
import io.everbook.cli.daily.ChannelCommand;
import io.everbook.cli.daily.ClosingOnlyCommand;
import io.everbook.cli.daily.DepositCommand;
import io.everbook.cli.daily.ExtensionsCommand;
import io.everbook.cli.daily.HaltCommand;
import io.everbook.cli.daily.KillSwitchCommand;
import io.everbook.cli.daily.PerpetualCommand;
import io.everbook.cli.daily.ProtectionCommand;
import io.everbook.cli.daily.ResumeCommand;
import io.everbook.cli.daily.ShowCommand;
import io.everbook.cli.daily.TradeCommand;
import io.everbook.cli.daily.TransferCommand;
import io.everbook.cli.doctor.DoctorCommand;
import io.everbook.cli.feed.DropCopyCommand;
import io.everbook.cli.feed.MarketDataCommand;
import io.everbook.cli.history.HistoryCommand;
import io.everbook.cli.init.InitCommand;
import io.everbook.cli.journal.AuditCommand;
import io.everbook.cli.journal.JournalCommand;
import io.everbook.cli.log.ProcessLog;
import io.everbook.cli.money.ReconcileCommand;
import io.everbook.cli.money.StatementCommand;
import io.everbook.cli.participants.KeyCommand;
import io.everbook.cli.participants.ParticipantsCommand;
import io.everbook.cli.participants.SecretCommand;
import io.everbook.cli.run.ClassesCommand;
import io.everbook.cli.run.ConsoleCommand;
import io.everbook.cli.run.GatewayCommand;
import io.everbook.cli.run.ReadersCommand;
import io.everbook.cli.run.SiteCommand;
import io.everbook.cli.serve.ServeCommand;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.tunnel.NetworkCommand;
import io.everbook.logging.Log;
import io.everbook.site.state.BuildVersion;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.Security;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * The main class of the {@code everbook} command. It registers the operator commands and those that
 * {@link MoreCommands} providers add. {@link ExitCode} defines the exit codes.
 */
@Command(
    name = "everbook",
    description = "Run and operate Everbook, a replicated matching engine. Use 'everbook COMMAND --help' for the"
        + " options of a command.",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    version = "everbook " + BuildVersion.TEXT,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
        "",
        "Exit codes: 0 success; 1 a check failed or a request was rejected;",
        "2 usage error, or the command could not run."})
public final class Everbook implements Runnable {
    private static final List<Class<?>> OPERATORS = List.of(
        HaltCommand.class, ResumeCommand.class, CancelCommand.class, KillSwitchCommand.class, TradeCommand.class,
        ClosingOnlyCommand.class, ProtectionCommand.class,
        DepositCommand.class, TransferCommand.class, ChannelCommand.class, ShowCommand.class, CompletionCommand.class,
        AuditCommand.class, DropCopyCommand.class, JournalCommand.class, KeyCommand.class, MarketDataCommand.class,
        NetworkCommand.class, ParticipantsCommand.class, QuarantineCommand.class, ReadersCommand.class,
        BackupCommand.class, RestoreCommand.class, SecretCommand.class,
        SiteCommand.class, StatusCommand.class, SwitchoverCommand.class, UpgradeCommand.class,
        PromoteCommand.class, ReopenCommand.class, StandbyCommand.class, GatewayCommand.class, ConsoleCommand.class,
        HistoryCommand.class,
        DoctorCommand.class, LimitsCommand.class, ReplaceCommand.class, ConfigCommand.class, InitCommand.class,
        ClassesCommand.class, ServeCommand.class, VenueCommand.class, SafetyCommand.class,
        StatementCommand.class, ReconcileCommand.class, ExtensionsCommand.class, PerpetualCommand.class);
    private static final List<String> OWN_EXCHANGES = List.of("demo", "verify", "bench", "plan", "replay");

    @Spec
    private CommandSpec spec;

    /**
     * Creates the root command.
     */
    public Everbook() {
    }

    /**
     * Runs a command and exits the process with its exit code.
     *
     * @param args the command-line arguments.
     */
    public static void main(final String[] args) {
        // The runtime's own cache would hide a host's new address for 30 s.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        final Profile profile = new Profile(System.getenv(), Path.of("/etc/everbook/profile"));
        final boolean isService = ProcessLog.isService(List.of(args));
        try {
            prepare(List.of(args), isService);
        } catch (final EverbookException ex) {
            Log.of(Everbook.class).fatal(ex.getMessage());
            System.exit(ExitCode.NOT_ABLE);
        }
        // Without a locale, as under cron, the default would replace letters in exports and JSON with question marks.
        final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        final CommandLine parser = profile.applyTo(commandLineFor(args)).setOut(out);
        System.exit((isService ? parser.setExecutionExceptionHandler(Everbook::logEnd) : parser).execute(args));
    }

    private static void prepare(final List<String> args, final boolean isService) {
        if (isService) {
            ProcessLog.install(System.getenv(), args);
        }
        final EnvironmentCheck environment = new EnvironmentCheck(System.getenv());
        environment.warnOfMisspelt();
        if (isService && !args.contains("--json")) {
            environment.logSettings();
        } else if (!args.isEmpty() && OWN_EXCHANGES.contains(args.get(0))) {
            environment.requireNoSettings(args.get(0));
        }
    }

    private static int logEnd(final Exception cause, final CommandLine command, final CommandLine.ParseResult parsed) {
        final boolean isExplained = cause instanceof EverbookException && !Boolean.getBoolean("everbook.stacktrace");
        Log.of(Everbook.class).fatal(cause.getMessage() == null ? cause.toString() : cause.getMessage(),
            isExplained ? null : cause);
        return ExitCode.NOT_ABLE;
    }

    /**
     * Builds a parser with all commands.
     *
     * @return a new parser.
     */
    public static CommandLine commandLine() {
        return commandLine(commands());
    }

    /**
     * Builds a parser with only the command that the arguments name, or with all commands if they name none.
     * Introspecting every command takes longer than running most of them.
     *
     * @param args the command-line arguments.
     * @return a new parser.
     */
    public static CommandLine commandLineFor(final String... args) {
        return commandLine(commands()
            .filter(command -> args.length > 0 && command.getAnnotation(Command.class).name().equals(args[0]))
            .findFirst().map(Stream::<Class<?>>of).orElseGet(Everbook::commands));
    }

    private static Stream<Class<?>> commands() {
        return Stream.concat(OPERATORS.stream(),
            ServiceLoader.load(MoreCommands.class).stream().flatMap(more -> more.get().classes().stream()));
    }

    private static CommandLine commandLine(final Stream<Class<?>> commands) {
        final CommandLine everbook = new CommandLine(new Everbook());
        commands.map(CommandLine::new)
            .sorted(Comparator.comparing(CommandLine::getCommandName))
            .forEach(command -> everbook.addSubcommand(command.getCommandName(), command));
        return everbook
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionExceptionHandler(Everbook::explain);
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing command.");
    }

    private static int explain(
        final Exception cause, final CommandLine command, final CommandLine.ParseResult parsed) {
        command.getErr().println(cause.getMessage() == null ? cause.toString() : cause.getMessage());
        if (Boolean.getBoolean("everbook.stacktrace")) {
            cause.printStackTrace(command.getErr());
        }
        return ExitCode.NOT_ABLE;
    }
}
