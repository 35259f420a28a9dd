/** Linear perpetual futures, as an extension of the engine. */
package io.everbook.perpetuals;
