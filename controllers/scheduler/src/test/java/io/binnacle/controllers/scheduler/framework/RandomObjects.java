package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.random.RandomGenerator;

/// Makes nodes and pods with random combinations of what the built-in plugins read.
record RandomObjects(RandomGenerator random) {
  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /// Returns one of the choices, or an empty text in two of three cases.
  private String sometimes(String... choices) {
    return random.nextInt(3) == 0 ? any(List.of(choices)) + "," : "";
  }

  /// @param zone empty for a node without that label
  ParsedNode node(String name, String zone) {
    String labels =
        (random.nextInt(20) == 0 ? "" : "kubernetes.io/hostname: " + name + ",")
            + (zone.isEmpty() ? "" : "topology.kubernetes.io/zone: " + zone + ",")
            + any(List.of("", "rack: '',", "rack: r1,", "rack: r2,", "rack: r3,"))
            + sometimes("disk: ssd");
    String spec =
        sometimes(
            "unschedulable: true",
            "taints: [{key: a, effect: NoSchedule}]",
            "taints: [{key: a, effect: PreferNoSchedule}]",
            "taints: [{key: a, effect: PreferNoSchedule}, {key: b, effect: PreferNoSchedule}]");
    String status =
        "allocatable: {cpu: '%d', memory: %dGi, pods: '6', %s},"
                .formatted(
                    random.nextInt(2, 5), random.nextInt(4, 7), sometimes("example.test/gpu: '2'"))
            + sometimes("images: [{names: ['app:1'], sizeBytes: 3000000000}]");
    return ParsedNode.of(
        Node.of(
            TestCluster.parse(
                "{metadata: {name: %s, labels: {%s}}, spec: {%s}, status: {%s}}"
                    .formatted(name, labels, spec, status))));
  }

  ObjectValue template() {
    String app = any(List.of("a", "b", "c"));
    String container =
        "image: '%s', resources: {requests: {cpu: %s, memory: %s, %s}}, %s"
            .formatted(
                any(List.of("app:1", "other:1")),
                any(List.of("100m", "100m", "700m", "'2'", "'4'")),
                any(List.of("100Mi", "2Gi")),
                sometimes("example.test/gpu: '1'"),
                sometimes("ports: [{hostPort: 80}]", "ports: [{hostPort: 81}]"));
    String spec =
        sometimes("tolerations: [{key: a, operator: Exists}]", "tolerations: [{operator: Exists}]")
            + sometimes("nodeSelector: {disk: ssd}", "nodeSelector: {rack: r1}", "priority: 1")
            + sometimes(
                "topologySpreadConstraints: [%s]".formatted(spread(app, "ScheduleAnyway")),
                "topologySpreadConstraints: [%s]".formatted(spread(app, "DoNotSchedule")));
    return TestCluster.parse(
        "{metadata: {namespace: ns, labels: {app: %s}}, spec: {containers: [{%s}], %s affinity: {%s}}}"
            .formatted(app, container, spec, affinity()));
  }

  private String topologyKey() {
    return any(
        List.of(
            ParsedNode.HOSTNAME_LABEL,
            ParsedNode.HOSTNAME_LABEL,
            "topology.kubernetes.io/zone",
            "rack"));
  }

  private String spread(String app, String action) {
    return "{maxSkew: 1, topologyKey: %s, whenUnsatisfiable: %s, labelSelector: {matchLabels: {app: %s}}}"
        .formatted(topologyKey(), action, app);
  }

  private String affinity() {
    String term =
        "{topologyKey: %s, labelSelector: {matchLabels: {app: %s}}}"
            .formatted(topologyKey(), any(List.of("a", "b", "c")));
    String required = "{requiredDuringSchedulingIgnoredDuringExecution: [" + term + "]}";
    String preferred = "{preferredDuringSchedulingIgnoredDuringExecution: [{weight: 5, %s}]}";
    return sometimes(
            "podAntiAffinity: " + required,
            "podAntiAffinity: " + required,
            "podAffinity: " + required,
            "podAntiAffinity: " + preferred.formatted("podAffinityTerm: " + term))
        + sometimes(
            "nodeAffinity: "
                + preferred.formatted(
                    "preference: {matchExpressions: [{key: %s, operator: Exists}]}"
                        .formatted(any(List.of("disk", "rack")))));
  }

  static PodInfo pod(ObjectValue template, String uid) {
    return PodInfo.of(Pod.of(template.withAt(Value.of(uid), "metadata", "uid")));
  }
}
