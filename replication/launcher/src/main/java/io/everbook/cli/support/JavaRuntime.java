package io.everbook.cli.support;

/**
 * What the Java that runs this process lacks. Thread safe.
 */
public final class JavaRuntime {
    /** What is said where {@link #hasCompiler()} is false. */
    public static final String NO_COMPILER = "outcomes need a JDK, and this Java has no compiler (jdk.compiler)";
    /** What mends that. */
    public static final String CURE = "install a JDK and set JAVA_HOME to it";

    private JavaRuntime() {
    }

    /** {@return whether it has the compiler, with which the store of outcomes makes classes when it opens} */
    public static boolean hasCompiler() {
        return ModuleLayer.boot().findModule("jdk.compiler").isPresent();
    }
}
