package io.everbook.gateway.state;

import io.everbook.api.extension.ExtensionIds;
import io.everbook.perpetuals.Perpetuals;

/** Names the accounts of extensions, which have none in the log. A logged name cannot contain a #. */
public final class InternalAccounts {
    private InternalAccounts() {
    }

    /** {@return the name of an extension's account, or null for any other account} */
    public static String name(final int account) {
        final int extension = ExtensionIds.extensionOfAccount(account);
        return switch (account) {
            case Perpetuals.FUND_ACCOUNT -> "perpetuals#insurance";
            case Perpetuals.CLEARING_ACCOUNT -> "perpetuals#clearing";
            case Perpetuals.POOL_ACCOUNT -> "perpetuals#funding";
            case Perpetuals.ISOLATED_ACCOUNT -> "perpetuals#isolated";
            default -> extension == 0 ? null : "extension-" + extension + '#' + -account % ExtensionIds.ACCOUNTS;
        };
    }
}
