package io.everbook.testkit.verify.simulation;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;

/**
 * Loads a second copy of the protocol and of the simulator, in which the method of each {@link Rule} calls
 * {@link Rule#decide}. The product therefore needs neither counters nor switches.
 */
final class RuleLoader extends ClassLoader {
    private static final String PROTOCOL = "io.everbook.site.protocol.";
    private static final String SIMULATOR = RuleLoader.class.getPackageName() + ".";

    RuleLoader() {
        super("rules", RuleLoader.class.getClassLoader());
    }

    /** Whether the caller belongs to such a copy. */
    static boolean isActive() {
        return "rules".equals(RuleLoader.class.getClassLoader().getName());
    }

    /** Throws if the class lacks exactly one method for one of the rules. */
    static byte[] instrument(final byte[] original, final List<Rule> rules) {
        byte[] bytes = original;
        for (final Rule rule : rules) {
            final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            final Instrumenter instrumenter = new Instrumenter(writer, rule);
            new ClassReader(bytes).accept(instrumenter, 0);
            if (instrumenter.methods != 1) {
                throw new LinkageError(rule.type + " has " + instrumenter.methods + " methods " + rule.method
                    + " that return a boolean or nothing; expected 1 for the rule " + rule.label);
            }
            bytes = writer.toByteArray();
        }
        return bytes;
    }

    @Override
    protected synchronized Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(PROTOCOL) && !name.startsWith(SIMULATOR)) {
            return super.loadClass(name, resolve);
        }
        final Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException {
        try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            final byte[] bytes = instrument(file.readAllBytes(),
                Stream.of(Rule.values()).filter(rule -> name.equals(PROTOCOL + rule.type)).toList());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (final IOException ex) {
            throw new ClassNotFoundException(name, ex);
        }
    }

    private static final class Instrumenter extends ClassVisitor {
        private final Rule rule;
        private int methods;

        Instrumenter(final ClassVisitor next, final Rule rule) {
            super(Opcodes.ASM9, next);
            this.rule = rule;
        }

        @Override
        public MethodVisitor visitMethod(
            final int access, final String name, final String descriptor, final String signature,
            final String[] exceptions) {
            final MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
            if (!name.equals(rule.method) || !descriptor.endsWith(")Z") && !descriptor.endsWith(")V")) {
                return next;
            }
            methods++;
            return new Decision(next, rule, descriptor.endsWith(")V"));
        }
    }

    private static final class Decision extends MethodVisitor {
        private final Rule rule;
        private final boolean isVoid;

        Decision(final MethodVisitor next, final Rule rule, final boolean isVoid) {
            super(Opcodes.ASM9, next);
            this.rule = rule;
            this.isVoid = isVoid;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (isVoid) {
                final Label body = new Label();
                super.visitInsn(Opcodes.ICONST_1);
                decide();
                super.visitJumpInsn(Opcodes.IFNE, body);
                super.visitInsn(Opcodes.RETURN);
                super.visitLabel(body);
                super.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
                // The body may begin with a frame of its own.
                super.visitInsn(Opcodes.NOP);
            }
        }

        @Override
        public void visitInsn(final int opcode) {
            if (opcode == Opcodes.IRETURN) {
                decide();
            }
            super.visitInsn(opcode);
        }

        private void decide() {
            super.visitLdcInsn(rule.ordinal());
            super.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(Rule.class), "decide", "(ZI)Z", false);
        }
    }
}
