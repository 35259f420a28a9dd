import net.openhft.chronicle.values.ValueModel;

import java.io.ByteArrayOutputStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/** A build step: compiles the classes that Chronicle would generate at run time. See {@code ValueClasses}. */
public final class GenerateValueClasses {
    private static final List<String> INTERFACES = List.of(
        "net.openhft.chronicle.hash.VanillaGlobalMutableState", "net.openhft.chronicle.core.values.LongValue",
        "io.everbook.outcome.ClientKey", "io.everbook.outcome.OutcomeValue", "io.everbook.outcome.OrderValue",
        "io.everbook.outcome.TradeValue", "io.everbook.outcome.SessionValue");

    private GenerateValueClasses() {
    }

    /** The arguments are a work directory, the directory for the resources, and the Java release. */
    public static void main(final String[] args) throws Exception {
        final Path work = Files.createDirectories(Path.of(args[0]));
        final Path resources = Files.createDirectories(Path.of(args[1]));
        final List<String> options =
            new ArrayList<>(List.of("--release", args[2], "-proc:none", "-d", work.toString()));
        final List<String> names = new ArrayList<>();
        for (final String value : INTERFACES) {
            for (final String kind : List.of("Heap", "Native")) {
                options.add(writeSource(Class.forName(value), kind, work).toString());
                names.add(value + "$$" + kind);
            }
        }
        final ByteArrayOutputStream diagnostics = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(null, null, diagnostics, options.toArray(String[]::new)) != 0) {
            throw new IllegalStateException("the sources in " + work + " do not compile:\n" + diagnostics);
        }
        for (final String name : names) {
            Files.copy(work.resolve(name.replace('.', '/') + ".class"), resources.resolve(name + ".bin"),
                StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Chronicle's generator is not public. */
    private static Path writeSource(final Class<?> value, final String kind, final Path work) throws Exception {
        final Method generator = Class.forName("net.openhft.chronicle.values.Generators")
            .getDeclaredMethod("generate" + kind + "Class", ValueModel.class, String.class);
        generator.setAccessible(true);
        final String name = value.getSimpleName() + "$$" + kind;
        final String source = (String) generator.invoke(null, ValueModel.acquire(value), name);
        return Files.writeString(work.resolve(name + ".java"), source);
    }
}
