package io.everbook.cli.init;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.SystemCommand;
import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.access.NewKey;
import io.everbook.site.access.SavedText;
import io.everbook.site.state.SiteDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;

/**
 * {@code everbook init} creates a site's configuration and directories. It never overwrites a file, and removes what it
 * created if a step fails.
 */
@Command(name = "init",
    description = "Create a site's configuration file and data directory. For the first member this also generates the"
        + " cluster secret and the operator's key. Create the other sites with --like.")
public final class InitCommand implements Callable<Integer> {
    private static final String SERVICE_USER = "everbook";
    private static final int SECRET_LENGTH = 32;

    @Option(names = "--site", paramLabel = "NAME", required = true, description = "Name of the site on this host.")
    private String site;

    @Option(names = "--members", paramLabel = "LIST",
        description = "The voting members, each as NAME=ID@IP:PORT, where PORT is the first of six ports. Example:"
            + " 'aws=0@10.9.0.1:9000; gcp=1@10.9.0.2:9000; azure=2@10.9.0.3:9000'.")
    private String members;

    @Option(names = "--standbys", paramLabel = "LIST", description = "The standbys, in the format of --members.")
    private String standbys;

    @Option(names = "--like", paramLabel = "FILE",
        description = "Copy the settings of another site's configuration file, except site.*, readers and readers.*."
            + " The options --members and --standbys override the copied values.")
    private Path like;

    @Option(names = "--operator-key", paramLabel = "FILE",
        description = "Authorise this existing operator's key instead of generating one, as for a restore.")
    private Path operatorKey;

    @Option(names = "--readers", paramLabel = "LIST",
        description = "Readers to run in the site's process, separated by commas: outcomes, market-data, drop-copy"
            + " (default: none).")
    private String readers;

    @Option(names = "--risk", paramLabel = "NAME",
        description = "The risk checks of a new exchange: NONE, SPOT, POSITION or the name of a plug-in's policy"
            + " (default: NONE).")
    private String risk;

    @Option(names = "--gateway", paramLabel = "IP:PORT",
        description = "Also create the configuration and key of a gateway on this host, which serves JSON at this"
            + " address. For root, they go where the unit everbook-gateway expects them.")
    private String gateway;

    @Option(names = "--to", paramLabel = "DIR",
        description = "Directory for NAME.properties (default: ~/.config/everbook, or /etc/everbook for root).")
    private Path to;

    @Option(names = "--data", paramLabel = "DIR",
        description = "The site's data directory, which must be new or empty (default: ~/.local/share/everbook/NAME,"
            + " or /var/lib/everbook/NAME for root).")
    private Path data;

    @Option(names = "--owner", paramLabel = "USER",
        description = "When run as root, the user that runs the site and owns its files (default: everbook, if that"
            + " user exists).")
    private String user;

    @Mixin
    private Report report;

    public InitCommand() {
    }

    @Override
    public Integer call() {
        require(site.matches("\\w[\\w.-]*"), "--site " + site + " is not valid in a file name; use letters, digits,"
            + " '.', '_' and '-'");
        require(like != null || members != null && !members.isBlank(),
            "pass --members for the first member, or --like with another site's configuration file");
        require(like == null || risk == null, "--risk cannot be combined with --like, which copies the risk checks");
        if (gateway != null) {
            IpEndpoint.check("--gateway", gateway);
        }
        try {
            init(DefaultDirectories.ofThisUser());
            return ExitCode.DONE;
        } catch (final IOException ex) {
            throw new EverbookException("cannot create the files of " + site + ": " + ex, ex);
        }
    }

    private void init(final DefaultDirectories places) throws IOException {
        final Path file = absolute(to, places.configurations()).resolve(site + ".properties");
        final ConfigDraft draft = draft(places);
        final NewKey key = addSecrets(draft);
        final SiteConfig config = draft.check();
        requireFirstOrAlike(config);
        final UserPrincipal owner = owner();
        final boolean addsProfile = addsProfile(file);
        final GatewayFiles gatewayFiles = gatewayFiles(file, config, owner);
        write(file, draft, config, key, owner, gatewayFiles);
        printCreated(file, config, owner);
        printProfile(profileBeside(file), addsProfile);
        printGateway(gatewayFiles);
        printOthers(file, config, draft.leftOut());
        printNext(file, owner);
        report.end();
    }

    private ConfigDraft draft(final DefaultDirectories places) {
        final ConfigDraft draft = new ConfigDraft(site);
        if (like != null) {
            draft.takeFrom(like);
        }
        draft.set(ConfigDraft.MEMBERS, members);
        draft.set(ConfigDraft.STANDBYS, standbys);
        draft.set("readers", readers);
        draft.set("engine.risk",
            risk != null && risk.matches("(?i)none|spot|position") ? risk.toUpperCase(Locale.ROOT) : risk);
        draft.place(absolute(data, places.data().resolve(site)), places.driver(site));
        return draft;
    }

    /** Returns the operator's key if one is generated, and null otherwise. */
    private NewKey addSecrets(final ConfigDraft draft) {
        if (like == null) {
            final byte[] secret = new byte[SECRET_LENGTH];
            new SecureRandom().nextBytes(secret);
            draft.set("cluster.secret", HexFormat.of().formatHex(secret));
        }
        if (operatorKey != null) {
            final String[] fields = SavedText.secret("--operator-key", operatorKey).split(":", 2);
            require(fields.length == 2 && fields[0].matches("[0-9]{1,9}"),
                "--operator-key: " + operatorKey + " must contain PARTICIPANT:SECRET, as written by 'everbook key'");
            draft.set("auth." + fields[0], NewKey.of(fields[1]).known());
        }
        final NewKey key = generatesKey() ? NewKey.pair() : null;
        draft.set("auth.1", key == null ? null : key.known());
        return key;
    }

    private boolean generatesKey() {
        return like == null && operatorKey == null;
    }

    /** Prevents each host from generating its own cluster secret, with which the sites could not connect. */
    private void requireFirstOrAlike(final SiteConfig config) {
        final String first = config.sites().get(0).name();
        require(like != null || first.equals(site), "only the first site in --members generates the cluster secret;"
            + " run init for " + first + ", copy its file here, and run: everbook init --site " + site + " --like "
            + first + ".properties");
    }

    /** Returns the owner of the new files, or null for the current user. */
    private UserPrincipal owner() throws IOException {
        final UserPrincipal owner =
            user == null && !SystemCommand.isRoot() ? null : lookUp(Objects.requireNonNullElse(user, SERVICE_USER));
        require(user == null || owner != null, "--owner: there is no user " + user);
        return owner;
    }

    private static UserPrincipal lookUp(final String name) throws IOException {
        try {
            return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(name);
        } catch (final UserPrincipalNotFoundException ex) {
            return null;
        }
    }

    /** Whether the site's files are where the systemd unit expects them. */
    private boolean isService(final Path file, final UserPrincipal owner) {
        return owner != null && SystemCommand.isRoot() && owner.getName().equals(SERVICE_USER)
            && file.getParent().equals(DefaultDirectories.SYSTEM.configurations());
    }

    private GatewayFiles gatewayFiles(final Path file, final SiteConfig config, final UserPrincipal owner)
        throws IOException {
        final UserPrincipal service = isService(file, owner) ? lookUp(GatewayFiles.UNIT) : null;
        return service == null ? GatewayFiles.beside(file, config, owner) : GatewayFiles.ofUnit(service);
    }

    /** The operator's key remains owned by the current user, because the site does not need it. */
    private void write(
        final Path file, final ConfigDraft draft, final SiteConfig config, final NewKey key, final UserPrincipal owner,
        final GatewayFiles gatewayFiles) throws IOException {
        final Path directory = config.directory();
        requireNew(file);
        requireEmpty(directory);
        try (NewFiles files = new NewFiles()) {
            files.directory(file.getParent(), owner);
            files.directory(directory, owner);
            makeForReaders(files, config, owner);
            if (key != null) {
                files.file(requireNew(keyBeside(file)), "1:" + key.own() + "\n", null);
            }
            if (addsProfile(file)) {
                files.file(profileBeside(file), "config=" + file.getFileName() + "\ncredentials-file="
                    + keyBeside(file).getFileName() + "\nas-session=1\n", null);
            }
            if (gateway != null) {
                requireNew(gatewayFiles.directory());
                requireEmpty(gatewayFiles.data());
                gatewayFiles.write(files, config, gateway);
            }
            files.file(file, draft.text(), owner);
            requireOwned(directory, owner);
            files.keep();
        }
    }

    /** Creates the readers' directory now, because the site's user may lack write access to its parent. */
    private static void makeForReaders(final NewFiles files, final SiteConfig config, final UserPrincipal owner)
        throws IOException {
        final Path directory = Path.of(config.directory() + "-readers");
        if (!config.readers().inProcess().isEmpty() || Files.isWritable(directory.getParent())) {
            files.directory(directory, owner);
        }
    }

    private void printCreated(final Path file, final SiteConfig config, final UserPrincipal owner) {
        final String role = config.standbys().isStandby() ? "STANDBY" : "MEMBER";
        final String key = generatesKey() ? keyBeside(file).toString() : null;
        report.field("site", site).field("member", config.member()).field("role", role)
            .field("config", file.toString()).field("data", config.directory().toString()).field("operatorKey", key)
            .field("owner", owner == null ? System.getProperty("user.name") : owner.getName());
        report.line("configuration of %s, %s %d: %s", site, role, config.member(), file);
        report.line("data directory: %s", config.directory());
        if (key != null) {
            report.line("operator's key (for --credentials-file; back it up, the sites do not need it): %s", key);
        }
    }

    private void printProfile(final Path profile, final boolean isAdded) {
        report.field("profile", isAdded ? profile.toString() : null);
        if (generatesKey()) {
            report.line(isAdded ? "operator's profile: %s" : "%s was kept, and may name another exchange", profile);
        }
    }

    private void printGateway(final GatewayFiles files) {
        report.field("gatewayConfig", gateway == null ? null : files.config().toString());
        if (gateway != null) {
            report.line("gateway's configuration: %s", files.config());
            report.line("gateway's public key (for gateway-key in the venue file): %s", files.publicKey());
        }
    }

    private void printOthers(final Path file, final SiteConfig config, final List<String> leftOut) {
        final List<String> others = like != null ? List.of() : config.sites().stream().map(SiteMember::name)
            .filter(name -> !name.equals(site)).map(name -> "everbook init --site " + word(name) + " --like "
                + file.getFileName() + (readers == null ? "" : " --readers " + word(readers))).toList();
        report.field("leftOut", leftOut).field("others", others);
        if (!leftOut.isEmpty()) {
            report.line("site-specific settings that were not copied: %s", String.join(", ", leftOut));
        }
        if (like != null) {
            report.line("if %s is a copy, delete it, because it may contain the cluster secret", like);
        } else if (!others.isEmpty()) {
            report.line("%ncopy %s to the other hosts securely (it contains the cluster secret), and run there:",
                file);
            others.forEach(line -> report.line("    %s", line));
        }
    }

    private void printNext(final Path file, final UserPrincipal owner) {
        final String as = owner != null && SystemCommand.isRoot() ? "runuser -u " + owner.getName() + " -- " : "";
        final boolean isService = isService(file, owner) && data == null;
        final String config = " --config " + word(file.toString());
        final List<String> next = List.of(as + "everbook doctor" + config + " --wait 60",
            isService ? "systemctl enable --now everbook-site@" + site : as + "everbook site" + config,
            "everbook status" + config);
        report.field("next", next).line("%nthen run on this host:");
        next.forEach(line -> report.line("    %s", line));
    }

    private boolean addsProfile(final Path file) {
        return generatesKey() && !Files.exists(profileBeside(file), LinkOption.NOFOLLOW_LINKS);
    }

    private static Path profileBeside(final Path file) {
        return file.resolveSibling("profile");
    }

    private static Path keyBeside(final Path file) {
        return file.resolveSibling("operator.key");
    }

    private static Path absolute(final Path named, final Path otherwise) {
        return Objects.requireNonNullElse(named, otherwise).toAbsolutePath().normalize();
    }

    /** Quotes an argument for the shell. */
    private static String word(final String text) {
        return text.matches("[\\w./,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private static Path requireNew(final Path file) {
        require(!Files.exists(file, LinkOption.NOFOLLOW_LINKS),
            file + " already exists; move it away, or choose another directory with --to");
        return file;
    }

    private static void requireEmpty(final Path directory) throws IOException {
        require(SiteDirectory.entries(directory).isEmpty(), directory
            + " is not empty and may belong to another site; move it away, or choose another directory with --data");
    }

    private static void requireOwned(final Path directory, final UserPrincipal owner) throws IOException {
        require(owner == null ? Files.isWritable(directory) : Files.getOwner(directory).equals(owner), directory
            + " is not " + (owner == null ? "writable" : "owned by " + owner.getName()) + "; change its owner, or"
            + " choose another directory with --data");
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
