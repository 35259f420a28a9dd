package io.everbook;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import io.everbook.api.internal.NotInlined;
import io.everbook.journal.JournalCompare;
import io.everbook.journal.Platform;
import io.everbook.logging.ConsoleLoggerFinder;
import io.everbook.site.BareSite;
import io.everbook.site.Site;
import io.everbook.testing.Suite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the dependencies and the sizes of the packages of all modules.
 */
@AnalyzeClasses(packages = "io.everbook", importOptions = ProductClasses.class)
@ArchTag(Suite.MEDIUM)
class ModulesTest {
    private static final String TEST_KIT = "io.everbook.testkit.*..";
    private static final int MAX_FILES_PER_PACKAGE = 60;
    /** Fault injection and the scenarios that use it need Linux. */
    private static final DescribedPredicate<JavaClass> PORTABLE = not(belongToAnyOf(Platform.class)
        .or(resideInAnyPackage("io.everbook.testkit.fault..", "io.everbook.testkit.verify..")));
    private static final Pattern LINUX_PATH = Pattern.compile("/(proc|sys|dev/shm)(?![a-z])");
    private static final String SITE = "io.everbook.site";
    /**
     * From the top down, with the sub-packages in lower case. The promised types cannot leave the root package, so its
     * types are placed by name. The names in one entry may use each other.
     */
    private static final List<String> SITE_LAYERS = List.of(
        // The entry points.
        "Site BareSite SiteBeginning SiteRepair SiteRules SiteSeed SiteStatuses SiteSurvey Switchover",
        "lifecycle", "SiteService", "journal", "health", "service", "recovery", "inquiry", "query",
        "aeron.consensus", "aeron.log", "aeron.driver", "ParticipantAuthenticator", "state",
        // The configuration and the status, whose promised signatures name each other.
        "SiteConfig SiteProperties SiteTopology Agreement KnownSites ClusterSecret Participants Quarantine"
            + " ReaderSettings SiteList PeerStatus CommandStage",
        "metrics", "aeron.idle", "replication", "protocol", "generation", "config", "access", "aeron.validation",
        "aeron.loss", "aeron",
        // The values that need nothing else of a site.
        "Difference GrayLimits Halt IpEndpoint IpOnlyResolver MoneyStatus OutcomeLimits ReaderKind SiteClock"
            + " SiteDurability SiteMember SiteTimers SnapshotRule StandbySettings StandbyStatus TimerProfile");

    @ArchTest
    static final LayeredArchitecture PACKAGES_POINT_ONE_WAY = layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("api").definedBy("io.everbook.api..", "io.everbook.protocol..", "io.everbook.format")
        .layer("engine").definedBy("io.everbook.engine..")
        .layer("perpetuals").definedBy("io.everbook.perpetuals..")
        .layer("journal").definedBy("io.everbook.journal..")
        .layer("embedded").definedBy("io.everbook.embedded..")
        .layer("orders").definedBy("io.everbook.orders..")
        .layer("feed").definedBy("io.everbook.feed..")
        .layer("outcome").definedBy("io.everbook.outcome..")
        .layer("publish").definedBy("io.everbook.publish..")
        .layer("standby").definedBy("io.everbook.standby..")
        .layer("exchange").definedBy("io.everbook.exchange..")
        .layer("site").definedBy("io.everbook.site..")
        .layer("client").definedBy("io.everbook.client..")
        .layer("gateway").definedBy("io.everbook.gateway..")
        .layer("history").definedBy("io.everbook.history..")
        .layer("console").definedBy("io.everbook.console..")
        .layer("cli").definedBy("io.everbook.cli..", TEST_KIT)
        .whereLayer("cli").mayNotBeAccessedByAnyLayer()
        .whereLayer("perpetuals").mayOnlyBeAccessedByLayers("gateway", "history", "console", "cli")
        .whereLayer("history").mayOnlyBeAccessedByLayers("cli")
        .whereLayer("gateway").mayOnlyBeAccessedByLayers("history", "cli")
        .whereLayer("console").mayOnlyBeAccessedByLayers("cli")
        .whereLayer("exchange").mayOnlyBeAccessedByLayers("cli")
        .whereLayer("standby").mayOnlyBeAccessedByLayers("cli")
        .whereLayer("client").mayOnlyBeAccessedByLayers(
            "exchange", "site", "publish", "standby", "gateway", "history", "cli")
        .whereLayer("publish").mayOnlyBeAccessedByLayers("console", "cli")
        .whereLayer("site").mayOnlyBeAccessedByLayers(
            "exchange", "publish", "standby", "gateway", "history", "console", "cli")
        .whereLayer("orders").mayOnlyAccessLayers("api")
        .whereLayer("feed").mayOnlyBeAccessedByLayers(
            "exchange", "publish", "gateway", "history", "console", "cli")
        .whereLayer("outcome").mayOnlyBeAccessedByLayers("publish", "cli")
        .whereLayer("embedded").mayOnlyBeAccessedByLayers(
            "exchange", "site", "standby", "gateway", "history", "console", "cli")
        .whereLayer("engine").mayOnlyBeAccessedByLayers(
            "exchange", "embedded", "publish", "site", "standby", "gateway", "history", "console", "cli")
        .whereLayer("journal").mayOnlyBeAccessedByLayers(
            "exchange", "embedded", "outcome", "publish", "site", "standby", "gateway", "history", "console", "cli");

    @ArchTest
    static final ArchRule THE_API_SHOWS_NO_THIRD_PARTY_TYPE_BUT_BUFFERS = classes()
        .that().resideInAPackage("io.everbook.api..")
        .should().onlyDependOnClassesThat().resideInAnyPackage(
            "io.everbook.api..", "io.everbook.protocol..", "org.agrona..", "java..");

    @ArchTest
    static final ArchRule THE_FEEDS_NEED_ONLY_THE_API = classes().that().resideInAPackage("io.everbook.feed..")
        .should().onlyDependOnClassesThat().resideInAnyPackage(
            "io.everbook.feed..", "io.everbook.files", "io.everbook.logging", "io.everbook.api..", "io.everbook.orders",
            "io.everbook.protocol", "org.agrona..", "java..");

    /** Padding removes the annotation, so one that remains has no effect. */
    @ArchTest
    static final ArchRule EVERY_METHOD_THAT_FORBIDS_INLINING_IS_PADDED =
        methods().should().notBeAnnotatedWith(NotInlined.class);

    @ArchTest
    static final ArchRule THE_HISTORY_WRITER_NEEDS_NO_PROTOCOL_LIBRARY = noClasses()
        .that().resideInAnyPackage("io.everbook.history..", "io.everbook.gateway.state",
            "io.everbook.gateway.checkpoint", "io.everbook.gateway.upstream")
        .should().dependOnClassesThat().resideInAnyPackage("io.netty..", "quickfix..");

    @ArchTest
    static final ArchRule ONLY_WHAT_TALKS_KNOWS_AERON = noClasses()
        .that(not(resideInAnyPackage(
            "io.everbook.site..", "io.everbook.publish..", "io.everbook.client..", "io.everbook.cli..", TEST_KIT,
            "io.everbook.standby..", "io.everbook.exchange..", "io.everbook.gateway.upstream..",
            "io.everbook.console..")))
        .should().dependOnClassesThat().resideInAPackage("io.aeron..");

    @ArchTest
    static final ArchRule ONLY_ONE_PACKAGE_OF_THE_REPLICATION_MODULES_USES_REFLECTION = noClasses()
        .that().resideOutsideOfPackages(
            "io.everbook.site.aeron", "io.everbook.api..", "io.everbook.format", "io.everbook.engine..",
            "io.everbook.embedded..", "io.everbook.journal..", "io.everbook.outcome..", "io.everbook.testing..",
            "io.everbook.testkit.patch", "io.everbook.testkit.verify.simulation")
        .should().dependOnClassesThat().haveNameMatching(
            "java.lang.reflect..*|java.lang.invoke.MethodHandle.*|org.agrona.UnsafeApi|.*misc.Unsafe");

    @ArchTest
    static final ArchRule THE_STATE_MACHINE_USES_ONLY_ITS_PORTS = noClasses()
        .that().resideInAPackage("io.everbook.site.protocol")
        .should().dependOnClassesThat().resideInAnyPackage("io.aeron..", "java.io..", "java.nio.file..", "java.net..")
        .orShould().dependOnClassesThat().belongToAnyOf(System.class, Thread.class, Random.class);

    @ArchTest
    static final ArchRule ONLY_JOURNAL_AND_OUTCOMES_KNOW_CHRONICLE = noClasses()
        .that().resideOutsideOfPackages("io.everbook.journal..", "io.everbook.outcome..")
        .should().dependOnClassesThat().resideInAPackage("net.openhft..");

    @ArchTest
    static final ArchRule ONLY_THE_PLATFORM_CLASS_MAKES_NATIVE_CALLS = noClasses().that(PORTABLE)
        .should().dependOnClassesThat().resideInAnyPackage(
            "net.openhft.posix..", "net.openhft.affinity..", "jnr..", "com.kenai..", "com.sun.jna..",
            "io.netty.channel.epoll..", "io.netty.channel.kqueue..", "io.netty.channel.uring..");

    /** The entry points of a site document that they print its status lines. */
    @ArchTest
    static final ArchRule NOTHING_BUT_PROGRAMS_WRITES_TO_STANDARD_OUTPUT = noClasses()
        .that().resideOutsideOfPackages("io.everbook.cli..", TEST_KIT, "io.everbook.testing..")
        .and().doNotBelongToAnyOf(JournalCompare.class, ConsoleLoggerFinder.class, Site.class, BareSite.class)
        .should().accessField(System.class, "out");

    @ArchTest
    static final ArchRule LIBRARIES_LOG_THROUGH_THE_SYSTEM_LOGGER = noClasses()
        .that().resideOutsideOfPackages("io.everbook.cli..", TEST_KIT)
        .and().doNotBelongToAnyOf(ConsoleLoggerFinder.class)
        .should().accessField(System.class, "err")
        .orShould().accessTargetWhere(DescribedPredicate.describe("a stack trace goes to standard error",
            access -> access.getTarget().getFullName().endsWith(".printStackTrace()")));

    @ArchTest
    static final ArchRule NO_PACKAGES_KNOW_EACH_OTHER_IN_A_CIRCLE =
        slices().matching("io.everbook.(*)..").should().beFreeOfCycles();

    /** ArchUnit does not import string constants, so this searches the class files. */
    @ArchTest
    void shouldNameThePathsOfLinuxOnlyInThePlatformClass(final JavaClasses all) {
        assertThat(namesLinuxPath(all.get(Platform.class))).isTrue();
        assertThat(all.that(PORTABLE).stream().filter(ModulesTest::namesLinuxPath)).isEmpty();
    }

    private static boolean namesLinuxPath(final JavaClass type) {
        try (InputStream bytes = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            return LINUX_PATH.matcher(new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1)).find();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** The root packages are left out, because they hold the entry points. */
    @ArchTest
    void shouldHaveNoCyclesBetweenSubPackages(final JavaClasses all) {
        for (final String root : List.of("engine", "gateway", "history", "cli", "testkit")) {
            slices().matching("io.everbook." + root + ".(**)").should().beFreeOfCycles().check(all);
        }
    }

    /** The types of the API are released and cannot move, and those of the protocol are generated. */
    @ArchTest
    void shouldKeepPackagesSmall(final JavaClasses all) {
        assertThat(all.that(not(resideInAnyPackage("io.everbook.api", "io.everbook.protocol"))).stream()
            .filter(JavaClass::isTopLevelClass).collect(groupingBy(JavaClass::getPackageName, counting())))
            .allSatisfy((name, files) -> assertThat(files).as(name).isLessThanOrEqualTo(MAX_FILES_PER_PACKAGE));
    }

    @ArchTest
    void shouldLetSitePackagesDependOnlyOnLowerLayers(final JavaClasses all) {
        final List<JavaClass> site = all.that(resideInAnyPackage(SITE + "..")).stream()
            .filter(type -> !type.getSimpleName().equals("package-info")).toList();

        assertThat(site.stream().map(ModulesTest::sitePart).distinct()).as("the names in SITE_LAYERS")
            .containsExactlyInAnyOrder(String.join(" ", SITE_LAYERS).split(" "));
        assertThat(site.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .filter(use -> use.getTargetClass().getBaseComponentType().getName().startsWith(SITE + "."))
            .filter(use -> siteLayer(use.getTargetClass()) < siteLayer(use.getOriginClass()))
            .map(Dependency::getDescription)).as("dependencies that point upwards").isEmpty();
    }

    private static int siteLayer(final JavaClass type) {
        return IntStream.range(0, SITE_LAYERS.size())
            .filter(i -> List.of(SITE_LAYERS.get(i).split(" ")).contains(sitePart(type))).findFirst().orElseThrow();
    }

    /** Returns a type's sub-package, or the name of its top-level type if it is in the root package. */
    private static String sitePart(final JavaClass type) {
        final JavaClass base = type.getBaseComponentType();
        final String name = base.getPackageName().equals(SITE) ? base.getName() : base.getPackageName();
        return name.substring(SITE.length() + 1).split("[$]")[0];
    }

    @ArchTest
    void shouldHaveReadClassesOfEveryModule(final JavaClasses all) {
        assertThat(all.containPackage("io.everbook.api")).isTrue();
        assertThat(all.containPackage("io.everbook.engine")).isTrue();
        assertThat(all.containPackage("io.everbook.cli")).isTrue();
    }
}
