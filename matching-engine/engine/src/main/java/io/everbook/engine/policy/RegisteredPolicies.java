package io.everbook.engine.policy;

import io.everbook.api.EverbookException;
import io.everbook.api.MissingPolicyException;
import io.everbook.engine.risk.PositionRisk;
import io.everbook.engine.table.Hasher;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.protocol.PolicyKind;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The immutable set of registered policies of one kind: the initial policy, and those that a command can activate.
 *
 * @param <T> the type of the policy or its factory.
 * @param name the initial policy's name, which is empty for the built-in policy.
 * @param first the initial policy, or null if there is none.
 * @param later the later policies, in the same order as their names.
 */
public record RegisteredPolicies<T>(String name, T first, List<String> names, List<T> later) {
    public static final String SPOT = "SPOT";
    public static final String POSITION = "POSITION";
    private static final String ENGINES_OWN = "";

    /** {@return a set with only the built-in policy, which may be null} */
    public static <T> RegisteredPolicies<T> ofEngine(final T policy) {
        return new RegisteredPolicies<>(ENGINES_OWN, policy, List.of(), List.of());
    }

    /** {@return a copy with another initial policy} */
    public RegisteredPolicies<T> beginningWith(final String newName, final T policy) {
        return new RegisteredPolicies<>(named(newName), policy, names, later);
    }

    /** {@return a copy with one more later policy, whose name must be new} */
    public RegisteredPolicies<T> andLater(final String newName, final T policy) {
        final int place = names.indexOf(newName);
        if (place >= 0 && later.get(place) instanceof MissingPolicy) {
            final List<T> supplied = new ArrayList<>(later);
            supplied.set(place, policy);
            return new RegisteredPolicies<>(name, first, names, supplied);
        }
        if (named(newName).length() > ChangePolicyDecoder.nameLength() || place >= 0) {
            throw new EverbookException("a later policy needs a unique name of up to "
                + ChangePolicyDecoder.nameLength() + " characters: '" + newName + "'");
        }
        return new RegisteredPolicies<>(name, first, with(names, newName), with(later, policy));
    }

    /** Returns these policies with the other's code wherever it has the name, and with its later policies added. */
    public RegisteredPolicies<T> withCodeOf(final RegisteredPolicies<T> other) {
        return first == null ? this : withAllOf(other);
    }

    /** Does the same for a kind that needs no initial policy. */
    public RegisteredPolicies<T> withAllOf(final RegisteredPolicies<T> other) {
        final Function<String, T> code = wanted -> (other.has(wanted) ? other : this).find(wanted);
        final List<String> all = new ArrayList<>(names);
        for (final String added : other.names) {
            if (!all.contains(added)) {
                all.add(added);
            }
        }
        final List<T> policies = new ArrayList<>();
        all.forEach(wanted -> policies.add(code.apply(wanted)));
        return new RegisteredPolicies<>(name, code.apply(name), all, policies);
    }

    private static <E> List<E> with(final List<E> some, final E another) {
        final List<E> all = new ArrayList<>(some);
        all.add(another);
        return all;
    }

    private static String named(final String name) {
        if (!name.matches("\\w+")) {
            throw new EverbookException("a policy name must consist of letters, digits and underscores: '" + name
                + "'");
        }
        return name;
    }

    /** Balances and reserves are tracked either from the first command or not at all. */
    void requireFirst(final String kind) {
        if (first == null && !later.isEmpty()) {
            throw new EverbookException("the " + kind + " policies " + names + " are registered for later use, but no"
                + " initial policy is set: set one");
        }
    }

    void requireInstalled() {
        requireInstalled(first);
        later.forEach(RegisteredPolicies::requireInstalled);
    }

    private static void requireInstalled(final Object policy) {
        if (policy instanceof MissingPolicy missing) {
            throw new MissingPolicyException(missing.reason().getMessage(), missing.reason());
        }
    }

    /** Whether any of them is an integrator's. */
    public boolean areIntegrators() {
        return !later.isEmpty() || !name.equals(ENGINES_OWN) && !name.equals(SPOT) && first != PositionRisk.FACTORY;
    }

    boolean has(final String wanted) {
        return names.contains(wanted) || first != null && areIntegrators() && wanted.equals(name);
    }

    T find(final String wanted) {
        return wanted.equals(name) ? first : later.get(names.indexOf(wanted));
    }

    /** Returns the hashes of all policies that ChangePolicy can select. */
    List<Integer> hashes(final PolicyKind kind) {
        final List<Integer> hashes = new ArrayList<>();
        if (!later.isEmpty()) {
            hashes.add(hash(kind, name));
            names.forEach(another -> hashes.add(hash(kind, another)));
        }
        return hashes;
    }

    /** Never 0, which stands for no policy. */
    public static int hash(final PolicyKind kind, final String name) {
        final Hasher hash = new Hasher().begin(kind.value());
        for (int i = 0; i < name.length(); i++) {
            hash.add(name.charAt(i));
        }
        return Math.max(1, (int) (hash.value() >>> Integer.SIZE + 1));
    }

    /** Returns the line that sites compare, which is empty for the built-in policy. */
    String canonical(final String kind) {
        return name.equals(ENGINES_OWN) ? "" : kind + '=' + name + '\n';
    }
}
