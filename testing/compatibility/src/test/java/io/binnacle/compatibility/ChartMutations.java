package io.binnacle.compatibility;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/// Builds the cases of `ValidateChartsIT` from rendered charts and `chart-mutations.yaml`.
final class ChartMutations {
  static final ObjectMapper JSON = new ObjectMapper();
  static final Set<String> WORKLOADS =
      Set.of("Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob");

  /// They refer to objects that `validate` assumes to exist.
  private static final Set<String> FIXED_FIELDS =
      Set.of("serviceAccountName", "serviceAccount", "priorityClassName");

  private static final List<Object> ODD_VALUES =
      List.of("", "Not Valid!", "a", "a".repeat(64), "2", -1, 0, 2, true);

  private final JsonNode table;
  private final Map<String, List<ObjectNode>> charts;

  /// How `--from` learns of the old release.
  enum Source {
    MANIFESTS,
    EXPORT,
    EXPORT_WITH_MANAGED_FIELDS,
    EXPORT_WITH_LAST_APPLIED
  }

  /// Each map has one object of a kind, and none has a namespace yet.
  ///
  /// @param cluster what exists before the installation
  /// @param upgrade empty if the case is only an installation
  record Case(
      List<String> steps,
      Map<String, ObjectNode> cluster,
      Map<String, ObjectNode> release,
      Map<String, ObjectNode> upgrade,
      Source source) {}

  /// @param charts the objects of each chart, by its name
  ChartMutations(String yaml, Map<String, List<ObjectNode>> charts) {
    this.table = JSON.valueToTree(Values.load(yaml));
    this.charts = charts;
  }

  /// Returns the policies and their bindings. Each applies to namespaces with a label of its name.
  List<ObjectNode> policies() {
    List<ObjectNode> objects = new ArrayList<>();
    for (Map.Entry<String, JsonNode> policy : table.get("policies").properties()) {
      String version = "admissionregistration.k8s.io/v1";
      objects.add(
          object(version, "ValidatingAdmissionPolicy", policy.getKey())
              .set("spec", policy.getValue()));
      ObjectNode binding = object(version, "ValidatingAdmissionPolicyBinding", policy.getKey());
      ObjectNode spec = binding.putObject("spec").put("policyName", policy.getKey());
      spec.putArray("validationActions").add("Deny");
      spec.withObject("/matchResources/namespaceSelector/matchLabels").put(policy.getKey(), "on");
      objects.add(binding);
    }
    return objects;
  }

  Case next(Random random) {
    List<String> steps = new ArrayList<>();
    Map<String, ObjectNode> objects = part(random, steps);
    objects.put("Namespace", object("v1", "Namespace", ""));
    for (int i = random.nextInt(3); i > 0; i--) {
      mutate(objects, "cluster", random, steps);
    }
    Map<String, ObjectNode> cluster = new LinkedHashMap<>();
    for (String kind : List.of("Namespace", "LimitRange", "ResourceQuota")) {
      Optional.ofNullable(objects.remove(kind)).ifPresent(object -> cluster.put(kind, object));
    }
    boolean isUpgrade = random.nextInt(5) < 3;
    for (int i = random.nextInt(isUpgrade ? 2 : 3); i > 0; i--) {
      mutate(objects, isUpgrade || random.nextInt(3) > 0 ? "ordinary" : "risky", random, steps);
    }
    Source source = pick(List.of(Source.values()), random);
    Map<String, ObjectNode> upgrade = new LinkedHashMap<>();
    if (isUpgrade) {
      steps.add("UPGRADE from " + source);
      objects.forEach((kind, object) -> upgrade.put(kind, object.deepCopy()));
      for (int i = 1 + random.nextInt(2); i > 0; i--) {
        mutate(
            upgrade,
            pick(List.of("ordinary", "ordinary", "upgrade", "upgrade", "risky"), random),
            random,
            steps);
      }
    }
    if (random.nextInt(4) == 0) {
      damage(isUpgrade ? upgrade : objects, random, steps);
    }
    return new Case(steps, cluster, objects, upgrade, source);
  }

  /// Selects a workload of a chart with its ServiceAccount, a Service and a ConfigMap.
  private Map<String, ObjectNode> part(Random random, List<String> steps) {
    String name = pick(List.copyOf(charts.keySet()), random);
    List<ObjectNode> chart = charts.getOrDefault(name, List.of());
    ObjectNode workload =
        pick(chart.stream().filter(each -> WORKLOADS.contains(kind(each))).toList(), random)
            .deepCopy();
    steps.add(name + " " + kind(workload) + " " + workload.at("/metadata/name").asText());
    if (random.nextInt(3) > 0) {
      Map.Entry<String, JsonNode> shape =
          pick(List.copyOf(table.get("shapes").properties()), random);
      steps.add("as " + shape.getKey());
      workload = reshape(workload, shape.getValue().deepCopy());
    }
    // The only Node has no labels.
    template(workload).withObject("/spec").remove(List.of("nodeSelector", "affinity"));
    Map<String, ObjectNode> objects = new LinkedHashMap<>();
    JsonNode pod = template(workload).path("spec");
    String account = pod.path("serviceAccountName").asText(pod.path("serviceAccount").asText(""));
    if (!account.isEmpty() && !account.equals("default")) {
      objects.put("ServiceAccount", object("v1", "ServiceAccount", account));
    }
    for (String kind : List.of("ConfigMap", "Service")) {
      List<ObjectNode> all = chart.stream().filter(each -> kind(each).equals(kind)).toList();
      if (!all.isEmpty()) {
        objects.put(kind, pick(all, random).deepCopy());
      }
    }
    objects.put(kind(workload), workload);
    return objects;
  }

  /// Moves the metadata and the Pod template of a workload into one of another kind.
  private static ObjectNode reshape(ObjectNode workload, ObjectNode shape) {
    ObjectNode own = template(workload);
    own.withObject("/metadata/labels").put("shape", "changed");
    own.withObject("/spec").remove("restartPolicy");
    merge(own, template(shape));
    template(shape).setAll(own);
    return shape.set("metadata", workload.get("metadata"));
  }

  private void mutate(
      Map<String, ObjectNode> objects, String group, Random random, List<String> steps) {
    String kind = kind(workload(objects));
    Map.Entry<String, JsonNode> mutation =
        pick(
            table.get(group).properties().stream()
                .filter(each -> kind.matches(each.getValue().path("for").asText(".*")))
                // The cluster must accept its own settings, which a repeated list item would
                // prevent.
                .filter(each -> !group.equals("cluster") || !steps.contains(each.getKey()))
                .toList(),
            random);
    steps.add(mutation.getKey());
    for (Map.Entry<String, JsonNode> patch : mutation.getValue().properties()) {
      target(objects, patch.getKey()).ifPresent(target -> merge(target, patch.getValue()));
    }
  }

  private Optional<ObjectNode> target(Map<String, ObjectNode> objects, String name) {
    ObjectNode workload = workload(objects);
    JsonNode target =
        switch (name) {
          case "for" -> null;
          case "workload" -> workload;
          case "template" -> template(workload);
          case "pod" -> template(workload).at("/spec");
          case "container" -> template(workload).at("/spec/containers/0");
          case "claim" -> workload.at("/spec/volumeClaimTemplates/0");
          default ->
              objects.computeIfAbsent(name, kind -> table.get("missing").get(kind).deepCopy());
        };
    return target instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
  }

  /// Removes, repeats or replaces one value in the `spec` of the workload or the Service.
  private static void damage(Map<String, ObjectNode> objects, Random random, List<String> steps) {
    ObjectNode object =
        random.nextInt(4) == 0
            ? objects.getOrDefault("Service", workload(objects))
            : workload(objects);
    List<JsonPointer> paths = new ArrayList<>();
    addPaths(object.path("spec"), JsonPointer.compile("/spec"), paths);
    JsonPointer path = pick(paths, random);
    Object value = random.nextBoolean() ? pick(ODD_VALUES, random) : null;
    if (object.at(path.head()) instanceof ArrayNode list) {
      int index = path.last().getMatchingIndex();
      steps.add((value == null ? "remove " : "repeat ") + kind(object) + path);
      JsonNode _ =
          value == null ? list.remove(index) : list.add(list.get(index).<JsonNode>deepCopy());
    } else {
      steps.add("set " + kind(object) + path + " to " + value);
      merge(
          object.withObject(path.head()),
          JSON.createObjectNode().set(path.last().getMatchingProperty(), JSON.valueToTree(value)));
    }
  }

  private static void addPaths(JsonNode node, JsonPointer path, List<JsonPointer> paths) {
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      paths.add(path.appendIndex(i));
      addPaths(node.get(i), path.appendIndex(i), paths);
    }
    for (Map.Entry<String, JsonNode> member : node.properties()) {
      if (!FIXED_FIELDS.contains(member.getKey())) {
        paths.add(path.appendProperty(member.getKey()));
        addPaths(member.getValue(), path.appendProperty(member.getKey()), paths);
      }
    }
  }

  /// A merge patch, in which a key that ends with `+` appends to a list.
  private static void merge(ObjectNode target, JsonNode patch) {
    for (Map.Entry<String, JsonNode> member : patch.properties()) {
      String key = member.getKey();
      JsonNode value = member.getValue().deepCopy();
      if (value.isNull()) {
        target.remove(key);
      } else if (key.endsWith("+")) {
        target.withArrayProperty(key.substring(0, key.length() - 1)).addAll((ArrayNode) value);
      } else if (value.isObject()) {
        merge(target.get(key) instanceof ObjectNode inner ? inner : target.putObject(key), value);
      } else {
        target.set(key, value);
      }
    }
  }

  static ObjectNode workload(Map<String, ObjectNode> objects) {
    return objects.values().stream()
        .filter(each -> WORKLOADS.contains(kind(each)))
        .findFirst()
        .orElseThrow();
  }

  private static ObjectNode template(ObjectNode workload) {
    return workload.withObject(
        kind(workload).equals("CronJob") ? "/spec/jobTemplate/spec/template" : "/spec/template");
  }

  static String kind(JsonNode object) {
    return object.path("kind").asText();
  }

  static ObjectNode object(String apiVersion, String kind, String name) {
    ObjectNode object = JSON.createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
    object.putObject("metadata").put("name", name);
    return object;
  }

  private static <T> T pick(List<T> items, Random random) {
    return items.get(random.nextInt(items.size()));
  }
}
