package io.binnacle.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/// A random application on nodes of its own, and a change to it. Cases do not affect each other, so
/// they can share a cluster.
///
/// @param name also that of its namespace, and the value of its nodes' label `pool`
/// @param nodes the zone of each
/// @param workloads the kind of each, by its name
/// @param command for `sh`, in a directory with [#CHART]
/// @param named the workload that the command deletes by name; empty for none
record RehearsalCase(
    String name,
    Map<String, String> nodes,
    Map<String, String> workloads,
    String manifests,
    Change change,
    String command,
    String named) {
  static final String CHART =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: release}
      spec:
        replicas: {{ .Values.replicas | default 2 }}
        selector: {matchLabels: {app: release}}
        template:
          metadata: {labels: {app: release}}
          spec:
            nodeSelector: {pool: {{ .Release.Namespace }}}
            containers:
              - name: main
                image: app:{{ .Values.tag | default 1 }}
                resources: {requests: {cpu: {{ .Values.cpu | default "10m" }}}}
      """;

  static final String SHARED =
      """
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: zonal}
      provisioner: disks.example.com
      volumeBindingMode: WaitForFirstConsumer
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: low}
      value: -10
      """;

  private static final String RESTRICTED =
      "{runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}}";

  enum Change {
    NOTHING,
    DRAIN_NODE,
    DRAIN_ZONE,
    LOSE_ZONE,
    TAINT_NODE,
    ROLL_OUT,
    RESIZE,
    SCALE,
    PREEMPT,
    HELM_UPGRADE,
    DELETE_WORKLOAD,
    DELETE_NAMESPACE,
    DELETE_CRD,
    DELETE_CONFIG_MAP,
    DELETE_ACCOUNT,
    POD_SECURITY,
    ADMISSION_POLICY,
    QUOTA,
    LIMIT_RANGE;

    /// Whether it takes Pods from their workloads.
    boolean disrupts() {
      return compareTo(DRAIN_NODE) >= 0 && compareTo(TAINT_NODE) <= 0;
    }

    /// Whether its harm shows only when a workload needs its next Pod.
    boolean isLatent() {
      return compareTo(DELETE_CONFIG_MAP) >= 0;
    }
  }

  private enum Shape {
    PLAIN,
    SPREAD,
    ONE_PER_NODE,
    BROKEN,
    STATEFUL,
    DAEMON,
    BARE,
    CRON
  }

  static RehearsalCase random(String name, Random random) {
    Map<String, String> nodes = new TreeMap<>();
    for (String zone : List.of("a", "b", "c")) {
      for (int i = random.nextInt(1, 3); i > 0; i--) {
        nodes.put(name + "-" + zone + i, name + "-" + zone);
      }
    }
    // A third are drains, as most rehearsals are.
    Change change =
        random.nextInt(4) == 0
            ? pick(random, Change.DRAIN_NODE, Change.DRAIN_ZONE)
            : pick(random, Change.values());
    Map<String, String> workloads = new TreeMap<>();
    List<String> documents = new ArrayList<>();
    documents.add("apiVersion: v1\nkind: Namespace\nmetadata: {name: %s}".formatted(name));
    documents.add(
        "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: app, namespace: %s}"
            .formatted(name));
    documents.add(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings, namespace: %s}"
            .formatted(name));
    for (int i = random.nextInt(1, 5); i >= 0; i--) {
      Shape shape =
          i == 0
              ? pick(random, Shape.PLAIN, Shape.SPREAD, Shape.ONE_PER_NODE, Shape.STATEFUL)
              : pick(random, Shape.values());
      workloads.put("w" + i, kindOf(shape));
      documents.addAll(workload(name, "w" + i, shape, random));
    }
    if (change == Change.PREEMPT) {
      workloads.put("filler", "Deployment");
      documents.add(filler(name, nodes.size()));
    } else if (change == Change.HELM_UPGRADE) {
      workloads.put("release", "Deployment");
    }
    String command = command(name, change, workloads.get("w0") + "/w0", random);
    return new RehearsalCase(
        name,
        nodes,
        workloads,
        String.join("\n---\n", documents),
        change,
        command,
        change == Change.DELETE_WORKLOAD ? "w0" : "");
  }

  @SafeVarargs
  private static <T> T pick(Random random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String kindOf(Shape shape) {
    return switch (shape) {
      case PLAIN, SPREAD, ONE_PER_NODE, BROKEN -> "Deployment";
      case STATEFUL -> "StatefulSet";
      case DAEMON -> "DaemonSet";
      case BARE -> "Pod";
      case CRON -> "CronJob";
    };
  }

  private static List<String> workload(String namespace, String name, Shape shape, Random random) {
    String selector = "{matchLabels: {app: %s}}".formatted(name);
    String pod = podSpec(namespace, selector, shape, random);
    String template = "{metadata: {labels: {app: %s}}, spec: %s}".formatted(name, pod);
    int replicas = random.nextInt(1, 4);
    String replicated =
        "replicas: %d, selector: %s, template: %s".formatted(replicas, selector, template);
    String spec =
        switch (shape) {
          case PLAIN, SPREAD, ONE_PER_NODE, BROKEN ->
              "{%s, strategy: {type: %s}}"
                  .formatted(
                      replicated, pick(random, "RollingUpdate", "RollingUpdate", "Recreate"));
          case STATEFUL ->
              ("{%s, volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: zonal, accessModes: [ReadWriteOnce],"
                      + " resources: {requests: {storage: 1Gi}}}}]}")
                  .formatted(replicated);
          case DAEMON -> "{selector: %s, template: %s}".formatted(selector, template);
          case BARE -> pod;
          case CRON ->
              "{schedule: 0 0 29 2 *, jobTemplate: {spec: {template: %s}}}".formatted(template);
        };
    String version = shape == Shape.BARE ? "v1" : shape == Shape.CRON ? "batch/v1" : "apps/v1";
    String metadata =
        "metadata: {name: %s, namespace: %s, labels: {app: %1$s}}".formatted(name, namespace);
    List<String> documents =
        new ArrayList<>(
            List.of(
                "apiVersion: %s\nkind: %s\n%s\nspec: %s"
                    .formatted(version, kindOf(shape), metadata, spec)));
    String budget = pick(random, "", "", "maxUnavailable: 1", "minAvailable: " + replicas);
    if (shape.compareTo(Shape.STATEFUL) <= 0 && !budget.isEmpty()) {
      documents.add(
          "apiVersion: policy/v1\nkind: PodDisruptionBudget\n%s\nspec: {%s, selector: %s}"
              .formatted(metadata, budget, selector));
    }
    return documents;
  }

  private static String podSpec(String pool, String selector, Shape shape, Random random) {
    String container =
        "{name: main, image: %s, resources: {requests: {cpu: %s}}, securityContext: %s, envFrom: %s}"
            .formatted(
                shape == Shape.BROKEN ? StandInNodes.BROKEN_IMAGE : "app:1",
                pick(random, "10m", "50m"),
                pick(random, "{}", RESTRICTED),
                pick(random, "[]", "[{configMapRef: {name: settings}}]"));
    String placement =
        switch (shape) {
          case SPREAD ->
              ", topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: %s}]"
                  .formatted(selector);
          case ONE_PER_NODE ->
              ", affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: %s}]}}"
                  .formatted(selector);
          case CRON -> ", restartPolicy: Never";
          default -> "";
        };
    return "{nodeSelector: {pool: %s}, serviceAccountName: %s, containers: [%s]%s}"
        .formatted(pool, pick(random, "app", "default"), container, placement);
  }

  /// Leaves one core free on each node.
  private static String filler(String pool, int nodes) {
    return """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: filler, namespace: %s}
        spec:
          replicas: %d
          selector: {matchLabels: {app: filler}}
          template:
            metadata: {labels: {app: filler}}
            spec: {nodeSelector: {pool: %1$s}, priorityClassName: low, containers: [{name: main, image: app:1, resources: {requests: {cpu: 3}}}]}
        """
        .formatted(pool, nodes);
  }

  private static String command(String name, Change change, String first, Random random) {
    String kubectl = "kubectl -n " + name + " ";
    String zone = name + "-" + pick(random, "a", "b", "c");
    String inZone = "-l topology.kubernetes.io/zone=" + zone;
    String drain = "kubectl drain --ignore-daemonsets --force --timeout=40s ";
    return switch (change) {
      case NOTHING -> kubectl + "get pods";
      case DRAIN_NODE -> drain + zone + "1";
      case DRAIN_ZONE -> drain + inZone;
      case LOSE_ZONE ->
          "kubectl annotate nodes --overwrite %s %s=false".formatted(inZone, StandInNodes.RUNS);
      case TAINT_NODE -> "kubectl taint node %s1 repair=now:NoExecute".formatted(zone);
      case ROLL_OUT ->
          kubectl + pick(random, "rollout restart " + first, "set image " + first + " main=app:2");
      case RESIZE ->
          kubectl
              + "set resources %s --requests=cpu=%s".formatted(first, pick(random, "100m", "5"));
      case SCALE -> kubectl + "scale %s --replicas=%d".formatted(first, random.nextInt(8));
      case PREEMPT ->
          kubectl
              + "set resources %s --requests=cpu=%s"
                  .formatted(first, pick(random, "100m", "1500m"));
      case HELM_UPGRADE ->
          "helm upgrade app chart -n %s --set %s"
              .formatted(name, pick(random, "tag=2", "replicas=4", "cpu=5", "tag=1"));
      case DELETE_WORKLOAD -> kubectl + "delete " + first;
      case DELETE_NAMESPACE -> "kubectl delete namespace " + name;
      case DELETE_CRD -> "kubectl delete crd apps.%s.example.com".formatted(name);
      case DELETE_CONFIG_MAP -> kubectl + "delete configmap settings";
      case DELETE_ACCOUNT -> kubectl + "delete serviceaccount app";
      case POD_SECURITY ->
          "kubectl label namespace %s pod-security.kubernetes.io/enforce=%s"
              .formatted(name, pick(random, "restricted", "restricted", "baseline"));
      case ADMISSION_POLICY -> apply(policy(name, pick(random, "app", "other")));
      case QUOTA ->
          kubectl
              + "create quota limits --hard="
              + pick(random, "pods=1", "pods=50", "limits.cpu=10");
      case LIMIT_RANGE ->
          apply(
              "apiVersion: v1\nkind: LimitRange\nmetadata: {name: limits, namespace: %s}\nspec: {limits: [{type: Container, max: {cpu: %s}}]}"
                  .formatted(name, pick(random, "20m", "1")));
    };
  }

  private static String apply(String manifests) {
    return "kubectl apply -f - <<'END'\n" + manifests + "\nEND";
  }

  private static String policy(String name, String forbiddenAccount) {
    return """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: %s}
        spec:
          matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
          validations: [{expression: "object.spec.serviceAccountName != '%s'"}]
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: %1$s}
        spec:
          policyName: %1$s
          validationActions: [Deny]
          matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}}
        """
        .formatted(name, forbiddenAccount);
  }

  /// Returns the commands that finish what [#manifests] begin.
  String preparation() {
    return switch (change) {
      case HELM_UPGRADE -> "helm install app chart -n " + name;
      case DELETE_CRD ->
          """
          %s
          kubectl wait --for=condition=Established crd/apps.%s.example.com
          %s
          uid=$(kubectl get apps.%2$s.example.com one -o 'jsonpath={.metadata.uid}')
          kubectl -n %2$s patch %s/w0 --type=merge -p "metadata: {ownerReferences: [{apiVersion: %2$s.example.com/v1, kind: App, name: one, uid: $uid}]}"
          """
              .formatted(
                  apply(crd()),
                  name,
                  apply(
                      "apiVersion: %s.example.com/v1\nkind: App\nmetadata: {name: one}"
                          .formatted(name)),
                  workloads.get("w0"));
      default -> "";
    };
  }

  private String crd() {
    return """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: apps.%s.example.com}
        spec:
          group: %1$s.example.com
          scope: Cluster
          names: {plural: apps, kind: App}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
        """
        .formatted(name);
  }
}
