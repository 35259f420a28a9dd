package io.everbook.console;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.util.function.Consumer;

/** Registers metrics that share a set of labels and are evaluated at each scrape. */
final class MetricFamily {
    private final PrometheusRegistry registry;
    private final String[] labels;

    /** Receives one sample with its label values. */
    @FunctionalInterface
    interface Values {
        void add(double value, String... labels);
    }

    MetricFamily(final PrometheusRegistry registry, final String... labels) {
        this.registry = registry;
        this.labels = labels.clone();
    }

    /** Registers a counter if the name ends with {@code _total}, and a gauge otherwise. */
    void add(final String name, final String help, final Consumer<Values> read) {
        if (name.endsWith("_total")) {
            CounterWithCallback.builder().name("everbook_" + name).help(help).labelNames(labels)
                .callback(values -> read.accept(values::call)).register(registry);
        } else {
            GaugeWithCallback.builder().name("everbook_" + name).help(help).labelNames(labels)
                .callback(values -> read.accept(values::call)).register(registry);
        }
    }
}
