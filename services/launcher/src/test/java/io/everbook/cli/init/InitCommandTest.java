package io.everbook.cli.init;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.SystemCommand;
import io.everbook.client.Credentials;
import io.everbook.gateway.GatewayConfig;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.access.SavedText;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class InitCommandTest {
    private static final String MEMBERS = "aws=0@10.9.0.1:9000; gcp=1@10.9.0.2:9000; azure=2@10.9.0.3:9000";

    @TempDir
    private Path directory;
    private String said;

    @Test
    void shouldMakeTheSecretsOnTheFirstSiteForItsOwnerAlone() throws IOException {
        final Path key = first().resolveSibling("operator.key");

        assertThat(SiteConfig.load(file("aws")).directory()).isEqualTo(data("aws")).isEmptyDirectory();
        assertThat(Stream.of(file("aws"), key, key.getParent(), data("aws")).map(InitCommandTest::mode))
            .containsExactly("rw-------", "rw-------", "rwx------", "rwx------");
        final String own = SavedText.secret("the key", key);
        assertThat(own).matches("1:" + Credentials.KEY + "\\p{XDigit}{64}");
        assertThat(file("aws")).content().doesNotContain(own.substring(2));
        assertThat(said).contains("everbook init --site azure --like aws.properties",
            "everbook site --config '" + file("aws") + "'").doesNotContain(secret("aws"), own.substring(2));
    }

    @Test
    void shouldPrepareRiskChecksAProfileAndAGateway() {
        assertThat(init("aws", "--members", MEMBERS, "--risk", "spot", "--gateway", "[::1]:9881")).as(said).isZero();

        final Path gateway = file("aws").resolveSibling("gateway");
        assertThat(file("aws")).content().contains("engine.risk=SPOT");
        assertThat(file("aws").resolveSibling("profile"))
            .hasContent("config=aws.properties\ncredentials-file=operator.key\nas-session=1");
        assertThat(GatewayConfig.load(gateway.resolve("gateway.properties"))).isNotNull();
        assertThat(gateway.resolve("gateway.properties")).content().contains(MEMBERS).doesNotContain(secret("aws"));
        assertThat(mode(gateway.resolve("gateway.key"))).isEqualTo("rw-------");
    }

    @Test
    void shouldAuthoriseAnExistingOperatorKeyUnderANewClusterSecret() {
        final Path key = first().resolveSibling("operator.key");

        assertThat(init("solo", "--members", "solo=0@10.9.0.1:9000", "--operator-key", key.toString())).as(said)
            .isZero();

        assertThat(SavedText.properties("the file", file("solo")).getProperty("auth.1")).isNotNull()
            .isEqualTo(SavedText.properties("the file", file("aws")).getProperty("auth.1"));
        assertThat(secret("solo")).isNotEqualTo(secret("aws"));
        assertThat(file("solo").resolveSibling("operator.key")).doesNotExist();
    }

    @Test
    void shouldNameTheValidRiskChecks() {
        assertThat(init("aws", "--members", MEMBERS, "--risk", "cash")).isEqualTo(2);

        assertThat(said).contains("cash", "NONE, SPOT and POSITION");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldGiveEachExchangeAnotherSecret() {
        first();
        assertThat(init("solo", "--members", "solo=0@10.9.0.1:9000")).as(said).isZero();

        assertThat(secret("solo")).hasSize(64).isNotEqualTo(secret("aws"));
    }

    @Test
    void shouldTakeFromAnotherSiteAllButItsOwn() throws IOException {
        Files.writeString(first(), "engine.maxOrders=4096\nsnapshot.keep=5\nsite.acceptLostTail=true\n"
            + "readers=drop-copy\nreaders.live=10.9.0.1:9100\nstandby.sources=gcp,azure\n", StandardOpenOption.APPEND);

        assertThat(init("gcp", "--like", file("aws").toString(), "--json")).as(said).isZero();

        final SiteConfig gcp = SiteConfig.load(file("gcp"));
        assertThat(gcp.agreement()).isEqualTo(SiteConfig.load(file("aws")).agreement());
        assertThat(List.of(gcp.member(), gcp.snapshots().keep(), gcp.acceptsLostTail(), gcp.standbys().sources()))
            .isEqualTo(List.of(1, 5, false, List.of("azure")));
        assertThat(gcp.aeronDirectory()).endsWith("-gcp");
        assertThat(file("gcp").resolveSibling("operator.key")).doesNotExist();
        final JsonObject json = JsonParser.parseString(said).getAsJsonObject();
        assertThat(json.get("config").getAsString()).isEqualTo(file("gcp").toString());
        assertThat(json.get("leftOut")).hasToString("[\"readers\",\"readers.live\",\"site.acceptLostTail\"]");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReplaceTheListsOfTheOtherSite() {
        assertThat(init("aws", "--members", MEMBERS, "--standbys", "oslo=3@10.9.0.4:9000")).as(said).isZero();

        assertThat(init("rome", "--like", file("aws").toString(), "--standbys", "rome=4@10.9.0.5:9000")).isZero();
        assertThat(init("oslo", "--like", file("rome").toString(), "--standbys", "",
            "--members", MEMBERS.replace("gcp", "oslo"))).as(said).isZero();

        final SiteConfig rome = SiteConfig.load(file("rome"));
        assertThat(rome.standbys().isStandby()).isTrue();
        assertThat(rome.sites()).extracting(SiteMember::name).containsExactly("aws", "gcp", "azure", "rome");
        assertThat(SiteConfig.load(file("oslo")).sites()).extracting(SiteMember::name)
            .containsExactly("aws", "oslo", "azure");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "gcp|--readers|outcomes|everbook init --site gcp --like aws.properties",
        "oslo|--readers|outcomes|expected one of: aws, gcp, azure", "../aws|--readers|outcomes|use letters",
        "aws|--readers|outcome|no reader 'outcome'", "aws|--owner|no-such-user|no user no-such-user",
        "aws|--standbys|oslo=3@10.9.0:9000|cluster.standbys: '10.9.0:9000' has neither an IP address nor a host name",
        "aws|--standbys|oslo=3@10.9.0.3:9005|10.9.0.3:9005 is used twice",
        "aws|--standbys|oslo=2@10.9.0.4:9000|oslo needs an id", "gcp|--like|no-such-file|no-such-file"})
    @Tag(Suite.MEDIUM)
    void shouldNameTheCauseAndLeaveNothing(
        final String site, final String option, final String value, final String cause) {
        assertThat(init(site, "--members", MEMBERS, option, value)).isEqualTo(2);

        assertThat(said).contains(cause);
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"aws/my files/aws.properties", "aws/my files/operator.key", "aws/da\\ta/x", "aws/da\\ta"})
    @Tag(Suite.MEDIUM)
    void shouldLeaveAloneWhatIsThere(final String name) throws IOException {
        final Path there = directory.resolve(name);
        Files.createDirectories(there.getParent());
        Files.writeString(there, "precious");
        final List<Path> before = all();

        assertThat(init("aws", "--members", MEMBERS)).isEqualTo(2);

        assertThat(said).contains(name.replace("/x", ""));
        assertThat(there).hasContent("precious");
        assertThat(all()).isEqualTo(before);
    }

    @Test
    @Tag(Suite.SYSTEM)
    void shouldHandOverAllButTheOperatorsKey() throws IOException {
        assumeTrue(SystemCommand.isRoot(), "changing the owner of files needs root");

        assertThat(init("aws", "--members", MEMBERS, "--owner", "nobody")).as(said).isZero();

        final Path readers = Path.of(data("aws") + "-readers");
        for (final Path path : List.of(file("aws"), file("aws").getParent(), data("aws"), readers)) {
            assertThat(Files.getOwner(path).getName()).isEqualTo("nobody");
        }
        assertThat(Files.getOwner(file("aws").resolveSibling("operator.key")).getName()).isEqualTo("root");
    }

    @Test
    void shouldKeepAnOrdinaryUsersFilesAtHome() {
        assertThat(DefaultDirectories.of(Map.of("HOME", "/home/ann", "XDG_DATA_HOME", ""), "ann"))
            .isEqualTo(new DefaultDirectories(
            Path.of("/home/ann/.config/everbook"), Path.of("/home/ann/.local/share/everbook"), "everbook-ann-"));
        assertThat(DefaultDirectories.of(Map.of("XDG_CONFIG_HOME", "/c", "XDG_DATA_HOME", "/d"), "ann"))
            .isEqualTo(new DefaultDirectories(Path.of("/c/everbook"), Path.of("/d/everbook"), "everbook-ann-"));
    }

    private Path first() {
        assertThat(init("aws", "--members", MEMBERS)).as(said).isZero();
        return file("aws");
    }

    private int init(final String site, final String... more) {
        final StringWriter text = new StringWriter();
        final PrintWriter writer = new PrintWriter(text, true);
        final int exitCode = Everbook.commandLine().setOut(writer).setErr(writer).execute(Stream.concat(
            Stream.of("init", "--site", site, "--to", file(site).getParent().toString(), "--data",
                data(site).toString()), Stream.of(more)).toArray(String[]::new));
        said = text.toString();
        return exitCode;
    }

    private Path file(final String site) {
        return directory.resolve(site).resolve("my files").resolve(site + ".properties");
    }

    private Path data(final String site) {
        return directory.resolve(site).resolve("da\\ta");
    }

    private String secret(final String site) {
        return SavedText.properties("the configuration", file(site)).getProperty("cluster.secret");
    }

    private List<Path> all() throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.sorted().toList();
        }
    }

    private static String mode(final Path path) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        } catch (final IOException ex) {
            throw new AssertionError(ex);
        }
    }
}
