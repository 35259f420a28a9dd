package io.everbook;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.everbook.api.internal.Internal;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds the libraries' public signatures against those written down beside their code: what a release had, every later
 * one has. Of the messages the schema says the same, and the api's own tests hold it.
 */
@Tag(Suite.MEDIUM)
class SignaturesTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final Set<JavaModifier> TOLD = Set.of(
        JavaModifier.PROTECTED, JavaModifier.STATIC, JavaModifier.ABSTRACT, JavaModifier.FINAL);

    @ParameterizedTest
    @CsvSource({
        "api, io.everbook.api io.everbook.api.extension io.everbook.api.wallet",
        "matching-engine, io.everbook.embedded io.everbook.engine io.everbook.feed io.everbook.journal "
            + "io.everbook.outcome io.everbook.testkit io.everbook.venue",
        "perpetuals, io.everbook.perpetuals",
        "replication/client, io.everbook.client",
        "services/console, io.everbook.console",
        "services/gateway, io.everbook.gateway",
        "services/history, io.everbook.history",
        "replication/site, io.everbook.exchange io.everbook.publish io.everbook.site io.everbook.standby"})
    void shouldKeepEverySignatureAndWriteDownNewOnes(final String module, final String packages) throws IOException {
        final Path file = ROOT.resolve(module).resolve("signatures.txt");
        final List<String> written = Files.readAllLines(file);
        final List<String> present = signatures(Set.of(packages.split(" ")));
        final Path made = Files.write(Path.of("target", module.replace('/', '-') + "-signatures.txt"), present);

        assertThat(without(written, present)).as("released signatures of " + module + " that are gone").isEmpty();
        assertThat(without(present, written))
            .as("additions; copy " + made.toAbsolutePath() + " to " + file).isEmpty();
    }

    private static List<String> without(final List<String> all, final List<String> some) {
        return all.stream().filter(Predicate.not(Set.copyOf(some)::contains)).toList();
    }

    private static List<String> signatures(final Set<String> packages) {
        final JavaClasses classes = new ClassFileImporter()
            .withImportOption(new ProductClasses()).importPackages(packages);
        return classes.stream()
            .filter(type -> packages.contains(type.getPackageName()) && isPublic(type))
            .flatMap(type -> Stream.concat(Stream.of(describe(type)), type.getAllMembers().stream()
                .filter(member -> isOffered(type, member)).map(member -> describe(type, member))))
            .sorted().distinct().toList();
    }

    private static boolean isPublic(final JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC) && !type.isAnnotatedWith(Internal.class)
            && type.getEnclosingClass().map(SignaturesTest::isPublic).orElse(true);
    }

    /** By the class itself, or by one above it that nobody else sees. */
    private static boolean isOffered(final JavaClass type, final JavaMember member) {
        final Set<JavaModifier> modifiers = member.getModifiers();
        return (member.getOwner().equals(type) || !isPublic(member.getOwner()))
            && !member.isAnnotatedWith(Internal.class)
            && !modifiers.contains(JavaModifier.SYNTHETIC) && !modifiers.contains(JavaModifier.BRIDGE)
            && (modifiers.contains(JavaModifier.PUBLIC)
                || modifiers.contains(JavaModifier.PROTECTED) && !type.getModifiers().contains(JavaModifier.FINAL));
    }

    private static String describe(final JavaClass type) {
        return type.getName() + ": " + told(type.getModifiers()) + (type.isInterface() ? "interface" : "class")
            + Stream.concat(type.getRawSuperclass().stream(), type.getRawInterfaces().stream())
                .map(JavaClass::getName).filter(name -> !name.equals(Object.class.getName())).sorted()
                .map(name -> " " + name).collect(Collectors.joining());
    }

    private static String describe(final JavaClass type, final JavaMember member) {
        final String name = type.getName() + "." + member.getName();
        if (member instanceof final JavaField field) {
            return name + ": " + told(field.getModifiers()) + field.getRawType().getName();
        }
        final JavaCodeUnit method = (JavaCodeUnit) member;
        return name + method.getRawParameterTypes().stream().map(JavaClass::getName)
            .collect(Collectors.joining(", ", "(", ")")) + ": " + told(method.getModifiers())
            + method.getRawReturnType().getName();
    }

    private static String told(final Set<JavaModifier> modifiers) {
        return modifiers.stream().filter(TOLD::contains).sorted()
            .map(modifier -> modifier.name().toLowerCase(Locale.ROOT) + " ").collect(Collectors.joining());
    }
}
