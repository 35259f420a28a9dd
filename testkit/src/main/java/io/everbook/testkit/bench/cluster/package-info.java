/**
 * Benchmarks of three site processes: throughput and latency against an Aeron Cluster echo, failover time, and the
 * effects of snapshots, warm-up and the console.
 */
package io.everbook.testkit.bench.cluster;
