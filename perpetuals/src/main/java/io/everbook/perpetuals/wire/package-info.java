/** The layouts of commands and events. This package is not part of the supported API. */
package io.everbook.perpetuals.wire;
