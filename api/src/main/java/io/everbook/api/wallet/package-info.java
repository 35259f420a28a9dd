/**
 * Connects a wallet service or a bank to the exchange. The integrator implements {@link io.everbook.api.wallet.Wallet},
 * and {@link io.everbook.api.wallet.WalletDriver} credits each deposit once and pays each withdrawal once.
 */
package io.everbook.api.wallet;
