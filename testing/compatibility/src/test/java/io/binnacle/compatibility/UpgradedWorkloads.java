package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/// A Deployment, a StatefulSet and a DaemonSet whose pods must outlive an upgrade.
final class UpgradedWorkloads {
  /// The flag of the servers that gives the pods somewhere to run.
  static final String HOLLOW_NODES = "--nodes=2";

  private static final List<String> WORKLOADS =
      List.of("deployment/web", "statefulset/db", "daemonset/agent");

  /// The template leaves many fields to their defaults, and has quantities that are not canonical
  /// and characters that JSON can escape. If a release stored or hashed any of them differently, it
  /// would replace the pods.
  private static final String MANIFEST =
      """
      ---
      apiVersion: apps/v1
      kind: KIND
      metadata: {name: NAME}
      spec:
        selector: {matchLabels: {app: NAME}}
        template:
          metadata: {labels: {app: NAME}}
          spec:
            containers:
            - name: main
              image: example.com/NAME:1
              args: ["a && b > c", grün]
              ports: [{containerPort: 80}]
              env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
              resources: {requests: {cpu: "0.1", memory: 0.125Gi}}
              readinessProbe: {httpGet: {port: 80}}
              volumeMounts: [{name: settings, mountPath: /settings}]
            volumes: [{name: settings, configMap: {name: settings, optional: true}}]
      """;

  private final String original;
  private int revisionHistoryLimit = 10;

  /// Creates the workloads and waits until their pods are ready.
  UpgradedWorkloads(UpgradedServer server) throws Exception {
    String manifests =
        manifest("Deployment", "web")
            + manifest("StatefulSet", "db")
            + manifest("DaemonSet", "agent");
    server.kubectlOutput(manifests, "create", "-f", "-");
    awaitRollouts(server);
    original = podsAndRevisions(server);
    assertThat(original.lines()).filteredOn(line -> line.startsWith("Pod ")).hasSize(4);
  }

  private static String manifest(String kind, String name) {
    return MANIFEST.replace("KIND", kind).replace("NAME", name);
  }

  /// Asserts that the controllers that are running now keep the original pods and revisions.
  void assertNotRolled(UpgradedServer server) throws Exception {
    // A new generation with the same template shows when each controller has reconciled.
    revisionHistoryLimit++;
    String patch = "--patch={\"spec\":{\"revisionHistoryLimit\":" + revisionHistoryLimit + "}}";
    for (String workload : WORKLOADS) {
      server.kubectlOutput("", "patch", workload, patch);
    }
    awaitRollouts(server);
    assertThat(podsAndRevisions(server)).isEqualTo(original);
  }

  private static void awaitRollouts(UpgradedServer server) throws Exception {
    for (String workload : WORKLOADS) {
      server.kubectlOutput("", "rollout", "status", workload);
    }
  }

  private static String podsAndRevisions(UpgradedServer server) throws Exception {
    return server.kubectlOutput(
        "",
        "get",
        "pods,replicasets,controllerrevisions",
        "--no-headers",
        "--output=custom-columns=KIND:.kind,NAME:.metadata.name,UID:.metadata.uid,"
            + "DELETED:.metadata.deletionTimestamp,"
            + "STARTED:.status.containerStatuses[*].state.running.startedAt");
  }
}
