package io.everbook.cli.operate;

/**
 * A newly generated key, kept in this package for programs that were compiled against it. Everbook itself uses
 * {@link io.everbook.site.access.NewKey}.
 *
 * @param own   the private part, which the participant keeps.
 * @param known the public part, which the sites store.
 */
public record NewKey(String own, String known) {
    /** {@return an Ed25519 key pair} */
    public static NewKey pair() {
        return of(io.everbook.site.access.NewKey.pair());
    }

    /** {@return a random secret and its digest} */
    public static NewKey secret() {
        return of(io.everbook.site.access.NewKey.secret());
    }

    private static NewKey of(final io.everbook.site.access.NewKey key) {
        return new NewKey(key.own(), key.known());
    }
}
