/**
 * Simulated disks that lose power, fill up, stall and fail. Each site gets its own file system image.
 */
package io.everbook.testkit.fault.disk;
