/** Exact integer arithmetic without allocation. This package is not part of the supported API. */
package io.everbook.perpetuals.math;
