/** Positions, their funding payments and the margin checks. This package is not part of the supported API. */
package io.everbook.perpetuals.margin;
