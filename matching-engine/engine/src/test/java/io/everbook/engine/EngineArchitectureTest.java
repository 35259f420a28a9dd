package io.everbook.engine;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitCallTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.Set;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

/** The engine uses nothing that could make two sites differ, and its packages depend on each other one way. */
class EngineArchitectureTest {
    private static final String ENGINE = "io.everbook.engine..";
    private static final String FREEZE = "io.everbook.engine.freeze";
    private static final Set<String> FLOATING = Set.of("float", "double", "java.lang.Float", "java.lang.Double");
    private static final JavaClasses CLASSES = new ClassFileImporter()
        .withImportOption(new ImportOption.DoNotIncludeTests())
        .importPackages("io.everbook");

    @Test
    void engineShouldReachItsOwnTheApiAndTheProtocolAlone() {
        classes().that().resideInAPackage(ENGINE).and().resideOutsideOfPackage(FREEZE)
            .should().onlyDependOnClassesThat(resideInAnyPackage(
                ENGINE, "io.everbook.api", "io.everbook.protocol", "org.agrona", "org.agrona.concurrent",
                "io.everbook.api.internal", "io.everbook.api.extension",
                "java.lang..", "java.nio", "java.util", "java.util.function").or(equivalentTo(StandardCharsets.class)))
            .check(CLASSES);
    }

    @Test
    void engineShouldReachNoClockThreadFileOrSocket() {
        noClasses().that().resideInAPackage(ENGINE).and().resideOutsideOfPackage(FREEZE)
            .should().dependOnClassesThat().resideInAnyPackage(
                "java.io..", "java.nio.file..", "java.nio.channels..", "java.net..", "java.time..",
                "java.util.concurrent..", "java.lang.reflect..", "java.lang.management..",
                "io.aeron..", "net.openhft..")
            .orShould().dependOnClassesThat().belongToAnyOf(
                Thread.class, Runtime.class, Process.class, ThreadLocal.class, ClassLoader.class)
            .check(CLASSES);
    }

    @Test
    void engineShouldReadNothingOfTheSystem() {
        noClasses().that().resideInAPackage(ENGINE)
            .should().callMethod(System.class, "nanoTime")
            .orShould().callMethod(System.class, "currentTimeMillis")
            .orShould().callMethod(System.class, "identityHashCode", Object.class)
            .orShould().callMethod(System.class, "getProperty", String.class)
            .orShould().callMethod(System.class, "getenv", String.class)
            .orShould().callMethod(Math.class, "random")
            .orShould().callMethod(Object.class, "hashCode")
            .orShould().callMethod(Enum.class, "hashCode")
            .check(CLASSES);
    }

    @Test
    void engineShouldUseNoUnorderedCollectionNoChanceNoDate() {
        noClasses().that().resideInAPackage(ENGINE).and().resideOutsideOfPackage(FREEZE)
            .should().dependOnClassesThat().areAssignableTo(java.util.Map.class)
            .orShould().dependOnClassesThat().areAssignableTo(java.util.Set.class)
            .orShould().dependOnClassesThat().belongToAnyOf(
                java.util.Random.class, java.util.SplittableRandom.class, java.util.Date.class,
                java.util.Timer.class, java.util.Locale.class, java.util.TimeZone.class)
            .orShould().callMethod(java.util.UUID.class, "randomUUID")
            .check(CLASSES);
    }

    @Test
    void engineShouldUseNoFloatingPoint() {
        classes().that().resideInAPackage(ENGINE)
            .should(notUseFloatingPoint())
            .check(CLASSES);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void partsOfTheEngineShouldPointOneWay() {
        layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("engine").definedBy("io.everbook.engine")
            .layer("snapshot").definedBy("io.everbook.engine.snapshot..")
            .layer("admin").definedBy("io.everbook.engine.admin..")
            .layer("extension").definedBy("io.everbook.engine.extension")
            .layer("host").definedBy("io.everbook.engine.extension.host..")
            .layer("store").definedBy("io.everbook.engine.extension.store..")
            .layer("phase").definedBy("io.everbook.engine.phase..")
            .layer("money").definedBy("io.everbook.engine.money..")
            .layer("custody").definedBy("io.everbook.engine.custody..")
            .layer("directory").definedBy("io.everbook.engine.directory..")
            .layer("gate").definedBy("io.everbook.engine.gate..")
            .layer("order").definedBy("io.everbook.engine.order..")
            .layer("trade").definedBy("io.everbook.engine.trade..")
            .layer("event").definedBy("io.everbook.engine.event..")
            .layer("state").definedBy("io.everbook.engine.state..")
            .layer("work").definedBy("io.everbook.engine.work..")
            .layer("policy").definedBy("io.everbook.engine.policy..")
            .layer("command").definedBy("io.everbook.engine.command..")
            .layer("match").definedBy("io.everbook.engine.match..")
            .layer("risk").definedBy("io.everbook.engine.risk..")
            .layer("book").definedBy("io.everbook.engine.book..")
            .layer("access").definedBy("io.everbook.engine.access..")
            .layer("session").definedBy("io.everbook.engine.session..")
            .layer("table").definedBy("io.everbook.engine.table..")
            .whereLayer("engine").mayNotBeAccessedByAnyLayer()
            .whereLayer("snapshot").mayOnlyBeAccessedByLayers("engine")
            .whereLayer("admin").mayOnlyBeAccessedByLayers("engine")
            .whereLayer("extension").mayOnlyBeAccessedByLayers("engine")
            .whereLayer("host")
            .mayOnlyAccessLayers("event", "state", "store", "policy", "custody", "risk", "book", "table")
            .whereLayer("store").mayOnlyAccessLayers("work", "book", "table")
            .whereLayer("phase").mayOnlyBeAccessedByLayers("engine")
            .whereLayer("money").mayOnlyBeAccessedByLayers("engine", "phase")
            .whereLayer("custody").mayOnlyAccessLayers("table")
            .whereLayer("directory").mayOnlyAccessLayers("book", "access", "table")
            .whereLayer("gate").mayOnlyBeAccessedByLayers("engine", "phase")
            .whereLayer("order").mayOnlyBeAccessedByLayers("engine", "phase", "gate", "extension")
            .whereLayer("trade")
            .mayOnlyBeAccessedByLayers("engine", "admin", "phase", "gate", "order", "money", "extension")
            .whereLayer("event")
            .mayOnlyBeAccessedByLayers(
                "engine", "admin", "phase", "gate", "order", "trade", "money", "extension", "host")
            .whereLayer("state")
            .mayOnlyAccessLayers("store", "directory", "work", "policy", "risk", "book", "access", "session", "table")
            .whereLayer("policy").mayOnlyAccessLayers("risk", "book", "table")
            .whereLayer("command").mayOnlyAccessLayers("book", "session", "table")
            .whereLayer("work").mayOnlyAccessLayers("match", "book", "table")
            .whereLayer("match").mayOnlyAccessLayers("book", "table")
            .whereLayer("risk").mayOnlyAccessLayers("custody", "book", "session", "table")
            .whereLayer("book").mayOnlyAccessLayers("table")
            .whereLayer("access").mayOnlyAccessLayers("session", "table")
            .whereLayer("session").mayOnlyAccessLayers("table")
            .whereLayer("table").mayNotAccessAnyLayer()
            .check(CLASSES);
    }

    private static ArchCondition<JavaClass> notUseFloatingPoint() {
        return new ArchCondition<>("not use float or double") {
            @Override
            public void check(final JavaClass item, final ConditionEvents events) {
                item.getFields().stream()
                    .filter(field -> isFloating(field.getRawType()))
                    .forEach(field -> events.add(SimpleConditionEvent.violated(field, field.getFullName())));
                item.getMethods().stream()
                    .filter(EngineArchitectureTest::isFloating)
                    .forEach(method -> events.add(SimpleConditionEvent.violated(method, method.getFullName())));
                item.getMethodCallsFromSelf().stream()
                    .filter(call -> isFloating(call.getTarget()))
                    .forEach(call -> events.add(SimpleConditionEvent.violated(call, call.getDescription())));
            }
        };
    }

    private static boolean isFloating(final CodeUnitCallTarget target) {
        return isFloating(target.getRawReturnType())
            || target.getRawParameterTypes().stream().anyMatch(EngineArchitectureTest::isFloating);
    }

    private static boolean isFloating(final JavaMethod method) {
        return isFloating(method.getRawReturnType())
            || method.getRawParameterTypes().stream().anyMatch(EngineArchitectureTest::isFloating);
    }

    private static boolean isFloating(final JavaClass type) {
        return FLOATING.contains(type.getBaseComponentType().getName());
    }
}
