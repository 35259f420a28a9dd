package io.everbook.testkit.patch;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Passes the result of a method through a static hook, which returns the result to use instead. For a method without a
 * result, the hook receives true before the method runs, and returns whether it runs.
 *
 * <p>After the result, the hook may take the tag if there is one, then {@code this} and then the method's arguments.
 * It may leave out trailing ones, and declare any reference as {@code Object}. The patched class must have access to
 * the hook.
 *
 * @param hook the name of the hook, which must not be overloaded.
 * @param tag null, or a constant for a hook that several methods share.
 */
public record MethodPatch(String type, String method, Class<?> hooks, String hook, Integer tag) {
    private static final Type OBJECT = Type.getType(Object.class);

    /**
     * Creates a patch without a tag.
     *
     * @param hooks the class that declares the hook.
     * @param hook the name of the hook, which must not be overloaded.
     */
    public MethodPatch(final String type, final String method, final Class<?> hooks, final String hook) {
        this(type, method, hooks, hook, null);
    }

    /** Throws {@link LinkageError} unless exactly one method of the class fits the hook. */
    byte[] apply(final byte[] original) {
        final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        final Patcher patcher = new Patcher(writer, hookType());
        new ClassReader(original).accept(patcher, 0);
        if (patcher.methods != 1) {
            throw new LinkageError(type + " has " + patcher.methods + " methods " + method + " that fit "
                + hooks.getSimpleName() + "." + hook + "; expected 1");
        }
        return writer.toByteArray();
    }

    /** Reflection would load the types of the parameters, which may still have to be patched. */
    private Type hookType() {
        final List<Type> found = new ArrayList<>();
        new ClassReader(Patches.classFile(hooks.getName())).accept(new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                final int access, final String name, final String descriptor, final String signature,
                final String[] exceptions) {
                if (name.equals(hook) && (access & Opcodes.ACC_STATIC) != 0) {
                    found.add(Type.getMethodType(descriptor));
                }
                return null;
            }
        }, ClassReader.SKIP_CODE);
        if (found.size() != 1) {
            throw new LinkageError(hooks.getName() + " has " + found.size() + " static methods " + hook
                + "; expected 1");
        }
        return found.get(0);
    }

    private final class Patcher extends ClassVisitor {
        private final Type hookType;
        private int methods;

        Patcher(final ClassVisitor next, final Type hookType) {
            super(Opcodes.ASM9, next);
            this.hookType = hookType;
        }

        @Override
        public MethodVisitor visitMethod(
            final int access, final String name, final String descriptor, final String signature,
            final String[] exceptions) {
            final MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
            final Type result = Type.getReturnType(descriptor);
            final List<Type> variables = new ArrayList<>(List.of(Type.getArgumentTypes(descriptor)));
            if ((access & Opcodes.ACC_STATIC) == 0) {
                variables.add(0, Type.getObjectType(type.replace('.', '/')));
            }
            final int taken = hookType.getArgumentTypes().length - (tag == null ? 1 : 2);
            if (!name.equals(method) || taken > variables.size() || !fits(result, variables.subList(0, taken))) {
                return next;
            }
            methods++;
            return new HookCall(next, hookType, result, variables.subList(0, taken));
        }

        private boolean fits(final Type result, final List<Type> variables) {
            final Type[] parameters = hookType.getArgumentTypes();
            final int first = parameters.length - variables.size();
            return hookType.getReturnType().equals(result.getSort() == Type.VOID ? Type.BOOLEAN_TYPE : result)
                && IntStream.range(0, variables.size()).allMatch(i -> parameters[first + i].equals(variables.get(i))
                    || parameters[first + i].equals(OBJECT) && variables.get(i).getSort() >= Type.ARRAY);
        }
    }

    private final class HookCall extends MethodVisitor {
        private final Type hookType;
        private final Type result;
        private final List<Type> variables;

        HookCall(final MethodVisitor next, final Type hookType, final Type result, final List<Type> variables) {
            super(Opcodes.ASM9, next);
            this.hookType = hookType;
            this.result = result;
            this.variables = variables;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (result.getSort() == Type.VOID) {
                final Label body = new Label();
                super.visitInsn(Opcodes.ICONST_1);
                callHook();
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
            if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.ARETURN) {
                callHook();
            }
            super.visitInsn(opcode);
        }

        private void callHook() {
            if (tag != null) {
                super.visitLdcInsn(tag);
            }
            int slot = 0;
            for (final Type variable : variables) {
                super.visitVarInsn(variable.getOpcode(Opcodes.ILOAD), slot);
                slot += variable.getSize();
            }
            super.visitMethodInsn(
                Opcodes.INVOKESTATIC, Type.getInternalName(hooks), hook, hookType.getDescriptor(), false);
        }
    }
}
