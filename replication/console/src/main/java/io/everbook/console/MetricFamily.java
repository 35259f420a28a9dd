package io.everbook.console;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.util.function.Consumer;

/** Registers metrics that are read when they are asked for. */
final class MetricFamily {
    private final PrometheusRegistry registry;
    private final String[] labels;

    /** Takes one value, with those of the labels. */
    @FunctionalInterface
    interface Values {
        void add(double value, String... labels);
    }

    MetricFamily(final PrometheusRegistry registry, final String... labels) {
        this.registry = registry;
        this.labels = labels.clone();
    }

    /** It is a counter if its name ends with {@code _total}, else a gauge. */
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
