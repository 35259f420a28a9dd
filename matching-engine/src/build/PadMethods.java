import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A build step: replaces each {@code NotInlined} annotation with padding, so a second run changes nothing. */
public final class PadMethods extends ClassVisitor {
    private static final String MARK = "Lio/everbook/api/internal/NotInlined;";
    /** HotSpot's FreqInlineSize: it inlines no method with more bytes of bytecode. */
    private static final int PADDING = 325;

    private boolean isChanged;

    private PadMethods(final ClassWriter writer) {
        super(Opcodes.ASM9, writer);
    }

    /** The argument is the directory of the classes. */
    public static void main(final String[] args) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(args[0]))) {
            for (final Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
                final ClassWriter writer = new ClassWriter(0);
                final PadMethods padder = new PadMethods(writer);
                new ClassReader(Files.readAllBytes(file)).accept(padder, 0);
                if (padder.isChanged) {
                    Files.write(file, writer.toByteArray());
                }
            }
        }
    }

    @Override
    public MethodVisitor visitMethod(
        final int access, final String name, final String descriptor, final String signature, final String[] thrown) {
        return new MethodVisitor(api, super.visitMethod(access, name, descriptor, signature, thrown)) {
            private boolean isMarked;

            @Override
            public AnnotationVisitor visitAnnotation(final String type, final boolean isVisible) {
                isMarked |= type.equals(MARK);
                return type.equals(MARK) ? null : super.visitAnnotation(type, isVisible);
            }

            @Override
            public void visitCode() {
                super.visitCode();
                for (int i = 0; isMarked && i < PADDING; i++) {
                    super.visitInsn(Opcodes.NOP);
                }
                isChanged |= isMarked;
            }
        };
    }
}
