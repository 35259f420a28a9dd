package io.everbook.cli.support;

/** Detects optional modules of the Java runtime. Thread-safe. */
public final class JavaRuntime {
    /** The message to print if {@link #hasCompiler()} is false. */
    public static final String NO_COMPILER = "outcomes need a JDK, and this Java has no compiler (jdk.compiler)";
    /** The fix for a missing compiler. */
    public static final String FIX = "install a JDK and set JAVA_HOME to it";

    private JavaRuntime() {
    }

    /** {@return whether the runtime has the compiler, which the outcome store needs to generate classes} */
    public static boolean hasCompiler() {
        return ModuleLayer.boot().findModule("jdk.compiler").isPresent();
    }
}
