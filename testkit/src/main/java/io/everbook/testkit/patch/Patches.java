package io.everbook.testkit.patch;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The class files that result from some patches. */
public final class Patches {
    private static final ClassLoader LOADER = Patches.class.getClassLoader();

    private final Map<String, byte[]> patched = new LinkedHashMap<>();

    /**
     * Applies the patches in order. Throws {@link LinkageError} if a class or a method is missing.
     *
     * @param patches several may change the same method.
     */
    public Patches(final List<MethodPatch> patches) {
        patches.forEach(patch -> patched.put(patch.type(), patch.apply(bytesOf(patch.type()))));
    }

    /**
     * Returns the file of any class, with its patches if it has some.
     *
     * @param type the binary name of a class on the class path.
     * @return its bytes, which the caller must not change.
     */
    public byte[] bytesOf(final String type) {
        return patched.containsKey(type) ? patched.get(type) : classFile(type);
    }

    /** Makes this process use the patched classes. Throws {@link LinkageError} if it has already loaded one. */
    public void install() {
        try {
            final Method define =
                ClassLoader.class.getDeclaredMethod("defineClass", String.class, byte[].class, int.class, int.class);
            define.setAccessible(true);
            for (final Map.Entry<String, byte[]> each : patched.entrySet()) {
                define.invoke(LOADER, each.getKey(), each.getValue(), 0, each.getValue().length);
            }
        } catch (final ReflectiveOperationException ex) {
            throw new LinkageError("cannot patch " + patched.keySet() + "; install patches before their classes are"
                + " loaded", ex);
        }
    }

    static byte[] classFile(final String type) {
        try (InputStream file = LOADER.getResourceAsStream(type.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new NoClassDefFoundError(type);
            }
            return file.readAllBytes();
        } catch (final IOException ex) {
            throw new UncheckedIOException("cannot read the class " + type, ex);
        }
    }
}
