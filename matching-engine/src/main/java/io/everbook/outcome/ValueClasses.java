package io.everbook.outcome;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.api.internal.Libraries;
import net.openhft.chronicle.core.values.LongValue;
import net.openhft.chronicle.hash.VanillaGlobalMutableState;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.ChronicleMapBuilder;
import net.openhft.chronicle.values.ValueModel;
import net.openhft.chronicle.values.Values;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The classes behind keys and values. Chronicle would compile them at run time against {@code java.class.path}, which
 * fails in a Spring Boot jar and on the module path. So the build generates them, and they are defined here before
 * Chronicle looks for them. They are stored as resources, because some belong to Chronicle's own packages.
 *
 * <p>If the build step did not run, as in some IDEs, Chronicle compiles them. An interrupt would permanently break its
 * compiler, so this happens on a private thread.
 */
final class ValueClasses {
    private static final String COMPILER = "jdk.compiler";
    private static final List<Class<?>> ALL = List.of(VanillaGlobalMutableState.class,
        LongValue.class, ClientKey.class, OutcomeValue.class, OrderValue.class, TradeValue.class, SessionValue.class);
    private static final CompletableFuture<Void> COMPILED =
        CompletableFuture.runAsync(ValueClasses::compile, ValueClasses::run);

    private ValueClasses() {
    }

    /**
     * Loads all classes on the first call, and waits for that even if interrupted. Thread-safe.
     *
     * @throws EverbookException if this runtime has no compiler.
     */
    static void load() {
        if (ModuleLayer.boot().findModule(COMPILER).isEmpty()) {
            throw new EverbookException(Category.FATAL,
                "the outcome store uses Chronicle Map, which needs the JDK's compiler, and this"
                + " Java runtime has no compiler: use a JDK, or a runtime with the module " + COMPILER);
        }
        COMPILED.join();
    }

    private static void run(final Runnable task) {
        final Thread thread = new Thread(task, "value-classes");
        thread.setDaemon(true);
        thread.start();
    }

    private static void compile() {
        for (final Class<?> each : ALL) {
            define(each, ValueModel.$$HEAP);
            define(each, ValueModel.$$NATIVE);
            Values.newHeapInstance(each);
            Values.newNativeReference(each);
        }
        try (ChronicleMap<LongValue, LongValue> map = ChronicleMapBuilder.of(LongValue.class, LongValue.class)
            .entries(1).skipCloseOnExitHook(true).create()) {
            map.longSize();
        }
    }

    private static void define(final Class<?> value, final String suffix) {
        final String name = value.getName() + suffix;
        try (InputStream code = ValueClasses.class.getResourceAsStream("generated/" + name + ".bin")) {
            if (code != null && Libraries.moduleOf(name, value).isEmpty()) {
                MethodHandles.privateLookupIn(value, MethodHandles.lookup()).defineClass(code.readAllBytes());
            }
        } catch (final IOException | IllegalAccessException e) {
            throw new EverbookException(Category.FATAL, "cannot define the outcome store's class " + name + ": " + e,
                e);
        }
    }
}
