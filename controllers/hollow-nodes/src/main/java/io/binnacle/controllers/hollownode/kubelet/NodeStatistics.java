package io.binnacle.controllers.hollownode.kubelet;

import static io.binnacle.controllers.hollownode.kubelet.MetricFamily.counter;
import static io.binnacle.controllers.hollownode.kubelet.MetricFamily.gauge;

import io.binnacle.controllers.common.Timestamps;
import io.binnacle.controllers.hollownode.kubelet.ContainerUsage.Sample;
import io.binnacle.kinds.pod.SimulatedUsage;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reports the resource usage of a node and its pods in the two formats of kubelets: Prometheus
/// metrics and `/stats/summary`.
final class NodeStatistics {
  private final Node node;
  private final int nodesAtPort;
  private final ContainerUsage usage;
  private final Instant now;
  private final Map<Pod, Map<String, Sample>> pods = new LinkedHashMap<>();

  /// @param nodes the nodes that share the port of the kubelet; their usage is divided evenly among
  ///   them
  NodeStatistics(List<Node> nodes, List<Pod> podsOfNodes, ContainerUsage usage, Instant now) {
    this.node = nodes.getFirst();
    this.nodesAtPort = nodes.size();
    this.usage = usage;
    this.now = now;
    for (Pod pod : podsOfNodes) {
      Map<String, Sample> containers = new LinkedHashMap<>();
      for (PodContainer container : PodContainer.all(pod)) {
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
    Instant start = node.metadata().creationTimestamp().orElse(now);
    double cpu = SimulatedUsage.IDLE_NODE.cpu().doubleValue();
    long memory = SimulatedUsage.IDLE_NODE.memory().longValue();
    for (Map<String, Sample> containers : pods.values()) {
      cpu += sumOfPod(containers).cpu() / nodesAtPort;
      memory += sumOfPod(containers).memory() / nodesAtPort;
    }
    // Not the sum over the containers, which would decrease when a container ends.
    double seconds = usage.cpuSeconds(node.uid(), start, now, cpu);
    return new Sample(now, start, cpu, seconds, memory);
  }

  /// Returns the text of `/metrics/resource`.
  String resourceMetrics() {
    MetricFamily cpuOfContainers =
        counter(
            "container_cpu_usage_seconds_total",
            "[STABLE] Cumulative cpu time consumed by the container in core-seconds");
    MetricFamily memoryOfContainers =
        gauge(
            "container_memory_working_set_bytes",
            "[STABLE] Current working set of the container in bytes");
    MetricFamily starts =
        gauge(
            "container_start_time_seconds",
            "[STABLE] Start time of the container since unix epoch in seconds");
    MetricFamily cpuOfPods =
        counter(
            "pod_cpu_usage_seconds_total",
            "[STABLE] Cumulative cpu time consumed by the pod in core-seconds");
    MetricFamily memoryOfPods =
        gauge("pod_memory_working_set_bytes", "[STABLE] Current working set of the pod in bytes");
    pods.forEach(
        (pod, containers) -> {
          containers.forEach(
              (name, sample) -> {
                Map<String, String> labels = labels(pod, Map.of("container", name));
                cpuOfContainers.add(labels, sample.cpuSeconds(), now);
                memoryOfContainers.add(labels, sample.memory(), now);
                starts.add(labels, sample.start().getEpochSecond());
              });
          Sample sum = sumOfPod(containers);
          cpuOfPods.add(labels(pod, Map.of()), sum.cpuSeconds(), now);
          memoryOfPods.add(labels(pod, Map.of()), sum.memory(), now);
        });
    Sample sum = sumOfNode();
    return MetricFamily.text(
        cpuOfContainers,
        memoryOfContainers,
        starts,
        counter(
                "node_cpu_usage_seconds_total",
                "[STABLE] Cumulative cpu time consumed by the node in core-seconds")
            .add(Map.of(), sum.cpuSeconds(), now),
        gauge("node_memory_working_set_bytes", "[STABLE] Current working set of the node in bytes")
            .add(Map.of(), sum.memory(), now),
        cpuOfPods,
        memoryOfPods,
        gauge(
                "resource_scrape_error",
                "[STABLE] 1 if there was an error while getting container metrics, 0 otherwise")
            .add(Map.of(), 0));
  }

  private static Map<String, String> labels(Pod pod, Map<String, String> more) {
    Map<String, String> labels = new HashMap<>(more);
    labels.put("namespace", pod.namespace());
    labels.put("pod", pod.name());
    return labels;
  }

  /// Returns the text of `/metrics/cadvisor`: CPU and memory of the containers and the machine.
  String cadvisorMetrics() {
    MetricFamily cpu =
        counter("container_cpu_usage_seconds_total", "Cumulative cpu time consumed in seconds.");
    MetricFamily rss = gauge("container_memory_rss", "Size of RSS in bytes.");
    MetricFamily memory =
        gauge(
            "container_memory_usage_bytes",
            "Current memory usage in bytes, including all memory regardless of when it was"
                + " accessed");
    MetricFamily workingSet =
        gauge("container_memory_working_set_bytes", "Current working set in bytes.");
    cgroups()
        .forEach(
            (labels, sample) -> {
              Map<String, String> ofAllCores = new HashMap<>(labels);
              ofAllCores.put("cpu", "total");
              cpu.add(ofAllCores, sample.cpuSeconds(), now);
              rss.add(labels, sample.memory(), now);
              memory.add(labels, sample.memory(), now);
              workingSet.add(labels, sample.memory(), now);
            });
    return MetricFamily.text(
        cpu,
        rss,
        memory,
        workingSet,
        gauge("machine_cpu_cores", "Number of logical CPU cores.").add(Map.of(), capacity("cpu")),
        gauge("machine_memory_bytes", "Amount of memory installed on the machine.")
            .add(Map.of(), capacity("memory")));
  }

  /// Returns the usage of the root cgroup and of each container, by cAdvisor's labels.
  private Map<Map<String, String>, Sample> cgroups() {
    Map<Map<String, String>, Sample> cgroups = new LinkedHashMap<>();
    cgroups.put(Map.of("id", "/"), sumOfNode());
    pods.forEach(
        (pod, samples) -> {
          for (PodContainer container : PodContainer.all(pod)) {
            Sample sample = samples.get(container.name());
            if (sample != null) {
              cgroups.put(cgroupLabels(container), sample);
            }
          }
        });
    return cgroups;
  }

  private static Map<String, String> cgroupLabels(PodContainer container) {
    String id = container.id().replaceFirst(".*://", "");
    return labels(
        container.pod(),
        Map.of(
            "container",
            container.name(),
            "id",
            "/kubepods/pod" + container.pod().uid() + "/" + id,
            "image",
            container.spec().image(),
            "name",
            id));
  }

  private double capacity(String resource) {
    return node.status().capacity().getOrDefault(resource, Quantity.ZERO).amount().doubleValue();
  }

  /// Returns the text of `/metrics`: those of a kubelet's own metrics that a hollow node has.
  String kubeletMetrics() {
    return MetricFamily.text(
        gauge("kubelet_node_name", "[ALPHA] The node's name. The count is always 1.")
            .add(Map.of("node", node.name()), 1),
        gauge("kubelet_running_containers", "[ALPHA] Number of containers currently running")
            .add(
                Map.of("container_state", "running"),
                pods.values().stream().mapToInt(Map::size).sum()),
        gauge("kubelet_running_pods", "[ALPHA] Number of pods that have a running pod sandbox")
            .add(Map.of(), pods.size()));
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
                  .put("name", pod.name())
                  .put("namespace", pod.namespace())
                  .put("uid", pod.uid())
                  .build();
          podStats.add(
              stats("podRef", reference, sumOfPod(containers))
                  .with("containers", new ListValue(containerStats)));
        });
    return ObjectValue.builder()
        .put("node", stats("nodeName", Value.of(node.name()), sumOfNode()))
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
