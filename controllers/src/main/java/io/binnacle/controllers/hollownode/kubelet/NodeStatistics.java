package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.apimachinery.pod.SimulatedUsage;
import io.binnacle.controllers.hollownode.kubelet.ContainerUsage.Sample;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reports the resource usage of a node and its pods in the two formats of kubelets: Prometheus
/// metrics and `/stats/summary`.
final class NodeStatistics {
  private final ObjectValue node;
  private final int nodesAtPort;
  private final ContainerUsage usage;
  private final Instant now;
  private final Map<ObjectValue, Map<String, Sample>> pods = new LinkedHashMap<>();

  /// @param nodes the nodes that share the port of the kubelet; their usage is divided evenly among
  ///   them
  NodeStatistics(
      List<ObjectValue> nodes, List<ObjectValue> podsOfNodes, ContainerUsage usage, Instant now) {
    this.node = nodes.getFirst();
    this.nodesAtPort = nodes.size();
    this.usage = usage;
    this.now = now;
    for (ObjectValue pod : podsOfNodes) {
      Map<String, Sample> containers = new LinkedHashMap<>();
      for (Container container : Container.of(pod)) {
        usage.sample(container).ifPresent(sample -> containers.put(container.name(), sample));
      }
      if (!containers.isEmpty()) {
        pods.put(pod, containers);
      }
    }
  }

  /// @param containers at least one
  private static Sample sumOfPod(Map<String, Sample> containers) {
    return containers.values().stream().reduce(Sample::plus).orElseThrow();
  }

  private Sample sumOfNode() {
    Instant start = ObjectMeta.created(node).orElse(now);
    double cpu = SimulatedUsage.IDLE_NODE.cpu().doubleValue();
    long memory = SimulatedUsage.IDLE_NODE.memory().longValue();
    for (Map<String, Sample> containers : pods.values()) {
      cpu += sumOfPod(containers).cpu() / nodesAtPort;
      memory += sumOfPod(containers).memory() / nodesAtPort;
    }
    // Not the sum over the containers, which would decrease when a container ends.
    double seconds = usage.cpuSeconds(ObjectMeta.uid(node), start, now, cpu);
    return new Sample(now, start, cpu, seconds, memory);
  }

  /// Returns the text of `/metrics/resource`.
  String metrics() {
    Family cpuOfContainers =
        new Family(
            "container_cpu_usage_seconds_total",
            "Cumulative cpu time consumed by the container in core-seconds",
            "counter");
    Family memoryOfContainers =
        new Family(
            "container_memory_working_set_bytes",
            "Current working set of the container in bytes",
            "gauge");
    Family starts =
        new Family(
            "container_start_time_seconds",
            "Start time of the container since unix epoch in seconds",
            "gauge");
    Family cpuOfPods =
        new Family(
            "pod_cpu_usage_seconds_total",
            "Cumulative cpu time consumed by the pod in core-seconds",
            "counter");
    Family memoryOfPods =
        new Family(
            "pod_memory_working_set_bytes", "Current working set of the pod in bytes", "gauge");
    pods.forEach(
        (pod, containers) -> {
          String labels =
              "namespace=\"%s\",pod=\"%s\""
                  .formatted(ObjectMeta.namespace(pod), ObjectMeta.name(pod));
          containers.forEach(
              (name, sample) -> {
                String all = "container=\"" + name + "\"," + labels;
                cpuOfContainers.add(all, sample.cpuSeconds(), now);
                memoryOfContainers.add(all, sample.memory(), now);
                starts.add(all, sample.start().getEpochSecond());
              });
          Sample sum = sumOfPod(containers);
          cpuOfPods.add(labels, sum.cpuSeconds(), now);
          memoryOfPods.add(labels, sum.memory(), now);
        });
    Sample sum = sumOfNode();
    Family cpu =
        new Family(
            "node_cpu_usage_seconds_total",
            "Cumulative cpu time consumed by the node in core-seconds",
            "counter");
    cpu.add("", sum.cpuSeconds(), now);
    Family memory =
        new Family(
            "node_memory_working_set_bytes", "Current working set of the node in bytes", "gauge");
    memory.add("", sum.memory(), now);
    Family errors =
        new Family(
            "resource_scrape_error",
            "1 if there was an error while getting container metrics, 0 otherwise",
            "gauge");
    errors.add("", 0);
    return String.join(
        "",
        List.of(
            cpuOfContainers.text(),
            memoryOfContainers.text(),
            starts.text(),
            cpu.text(),
            memory.text(),
            cpuOfPods.text(),
            memoryOfPods.text(),
            errors.text()));
  }

  /// The samples of one metric in the text format of Prometheus.
  private static final class Family {
    private final String name;
    private final StringBuilder text = new StringBuilder();

    Family(String name, String help, String type) {
      this.name = name;
      text.append("# HELP %s [STABLE] %s\n# TYPE %s %s\n".formatted(name, help, name, type));
    }

    void add(String labels, Number value, Instant time) {
      append(labels, value).append(' ').append(time.toEpochMilli()).append('\n');
    }

    void add(String labels, Number value) {
      append(labels, value).append('\n');
    }

    private StringBuilder append(String labels, Number value) {
      text.append(name);
      if (!labels.isEmpty()) {
        text.append('{').append(labels).append('}');
      }
      return text.append(' ').append(value);
    }

    String text() {
      return text.toString();
    }
  }

  /// Returns the object of `/stats/summary`.
  ObjectValue summary() {
    List<Value> podStats = new ArrayList<>();
    pods.forEach(
        (pod, containers) -> {
          List<Value> containerStats = new ArrayList<>();
          containers.forEach(
              (name, sample) -> containerStats.add(stats("name", Value.of(name), sample)));
          ObjectValue reference =
              ObjectValue.builder()
                  .put("name", ObjectMeta.name(pod))
                  .put("namespace", ObjectMeta.namespace(pod))
                  .put("uid", ObjectMeta.uid(pod))
                  .build();
          podStats.add(
              stats("podRef", reference, sumOfPod(containers))
                  .with("containers", new ListValue(containerStats)));
        });
    return ObjectValue.builder()
        .put("node", stats("nodeName", Value.of(ObjectMeta.name(node)), sumOfNode()))
        .put("pods", new ListValue(podStats))
        .build();
  }

  private ObjectValue stats(String nameField, Value name, Sample sample) {
    Value time = Value.of(Timestamps.seconds(now));
    return ObjectValue.builder()
        .put(nameField, name)
        .put("startTime", Timestamps.seconds(sample.start()))
        .put(
            "cpu",
            ObjectValue.builder()
                .put("time", time)
                .put("usageNanoCores", Math.round(sample.cpu() * 1e9))
                .put("usageCoreNanoSeconds", Math.round(sample.cpuSeconds() * 1e9))
                .build())
        .put(
            "memory",
            ObjectValue.builder()
                .put("time", time)
                .put("usageBytes", sample.memory())
                .put("workingSetBytes", sample.memory())
                .put("rssBytes", sample.memory())
                .build())
        .build();
  }
}
