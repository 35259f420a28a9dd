package io.everbook.testkit.verify.simulation;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.Method;
import java.util.stream.Stream;

/** Runs a test in the copy that {@link RuleLoader} makes, where injected bugs work. Its arguments must be enums. */
final class WithRules implements InvocationInterceptor {
    private static final RuleLoader LOADER = new RuleLoader();

    @Override
    public void interceptTestMethod(
        final Invocation<Void> invocation, final ReflectiveInvocationContext<Method> test,
        final ExtensionContext context) throws ClassNotFoundException {
        invocation.skip();
        final Class<?> copy = LOADER.loadClass(test.getTargetClass().getName());
        final Method method = Stream.of(copy.getDeclaredMethods())
            .filter(each -> each.getName().equals(test.getExecutable().getName())).findAny().orElseThrow();
        final Object[] arguments = new Object[method.getParameterCount()];
        for (int i = 0; i < arguments.length; i++) {
            final int ordinal = ((Enum<?>) test.getArguments().get(i)).ordinal();
            arguments[i] = method.getParameterTypes()[i].getEnumConstants()[ordinal];
        }
        ReflectionSupport.invokeMethod(method, ReflectionSupport.newInstance(copy), arguments);
    }

    @Override
    public void interceptTestTemplateMethod(
        final Invocation<Void> invocation, final ReflectiveInvocationContext<Method> test,
        final ExtensionContext context) throws ClassNotFoundException {
        interceptTestMethod(invocation, test, context);
    }
}
