package io.everbook.site.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMember;
import org.agrona.LangUtil;
import org.agrona.MutableDirectBuffer;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/** Every non-public method of Aeron Cluster that a site calls. Calls allocate, so none is made per command. */
public enum AeronMethod {
    TRACK_CATCHUP("ConsensusModuleAgent", "trackCatchupCompletion", ClusterMember.class, long.class, short.class),
    REMOVE_ENTRY("RecordingLog", "removeEntry", long.class, int.class),
    CONNECT("ClusterSession", "asyncConnect", Aeron.class, MutableDirectBuffer.class, int.class),
    IS_CONNECTED("ClusterSession", "isResponsePublicationConnected", Aeron.class, long.class),
    OPENED_POSITION("ClusterSession", "openedLogPosition"),
    OPEN("ClusterSession", "open", long.class),
    NEW_LEADER_PENDING("ClusterSession", "hasNewLeaderEventPending", boolean.class),
    RESPONSE_CHANNEL("ClusterSession", "responseChannel");

    private final String className;
    private final ClassValue<Method> methods;

    AeronMethod(final String className, final String name, final Class<?>... parameters) {
        this.className = "io.aeron.cluster." + className;
        methods = new ClassValue<>() {
            @Override
            protected Method computeValue(final Class<?> owner) {
                try {
                    final Method method = owner.getDeclaredMethod(name, parameters);
                    method.setAccessible(true);
                    return method;
                } catch (final NoSuchMethodException ex) {
                    throw AeronRelease.unsupported("the method " + ex.getMessage() + " is missing");
                }
            }
        };
    }

    /** Calls the method, and throws whatever it throws. */
    public Object call(final Object owner, final Object... arguments) {
        try {
            return methods.get(owner.getClass()).invoke(owner, arguments);
        } catch (final ReflectiveOperationException ex) {
            LangUtil.rethrowUnchecked(ex instanceof InvocationTargetException ? ex.getCause() : ex);
            return null;
        }
    }

    void require() {
        methods.get(AeronRelease.load(className));
    }
}
