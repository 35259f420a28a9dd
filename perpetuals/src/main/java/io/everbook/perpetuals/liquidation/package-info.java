/**
 * Everything that closes positions by force: sweeps, liquidation, the insurance fund, auto-deleveraging and final
 * settlement. This package is not part of the supported API.
 */
package io.everbook.perpetuals.liquidation;
