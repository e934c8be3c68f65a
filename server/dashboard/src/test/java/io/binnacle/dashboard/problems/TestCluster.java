package io.binnacle.dashboard.problems;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.json.Json;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Objects from short descriptions, and their problems as lines of text.
final class TestCluster {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  /// `@90` stands for the time 90 seconds ago.
  private static final Pattern AGO = Pattern.compile("@(\\d+)");

  private static final Set<String> CLUSTER_SCOPED = Set.of("Node", "Namespace", "StorageClass");
  private static final Map<String, String> GROUPS =
      Map.of(
          "Deployment", "apps",
          "ReplicaSet", "apps",
          "StatefulSet", "apps",
          "Job", "batch",
          "CronJob", "batch",
          "StorageClass", "storage.k8s.io",
          "Ingress", "networking.k8s.io",
          "Database", "example.com");

  private final Map<String, ResourceDefinition> resources = new HashMap<>();
  private final Map<String, List<ObjectSummary>> objects = new TreeMap<>();
  private String selectedNamespace = "";

  TestCluster() {
    objects.put("pods", new ArrayList<>());
  }

  /// Adds an object that is an hour old, unless its JSON says otherwise. Its UID is its name.
  ///
  /// @param description `KIND [NAMESPACE/]NAME`, and optionally `of KIND NAME` for the owner
  /// @param json the members of the object, with single quotes
  TestCluster add(String description, String json) {
    String[] words = description.split(" ", -1);
    ResourceDefinition resource = resources.computeIfAbsent(words[0], TestCluster::resource);
    int slash = words[1].indexOf('/');
    String namespace = slash > 0 ? words[1].substring(0, slash) : "shop";
    ObjectKey key =
        new ObjectKey(resource.namespaced() ? namespace : "", words[1].substring(slash + 1));
    String owners =
        words.length == 2
            ? ""
            : "{'apiVersion': '%s/v1', 'kind': '%s', 'name': '%3$s', 'uid': '%3$s', 'controller': true}"
                .formatted(GROUPS.get(words[3]), words[3], words[4]);
    ObjectValue object = parse(json);
    ObjectValue.Builder metadata =
        ObjectValue.builder()
            .putAll(parse("'creationTimestamp': @3600, 'ownerReferences': [" + owners + "]"))
            .put("uid", key.name())
            .putAll(object.object("metadata").orElse(ObjectValue.empty()));
    Value whole = object.with("metadata", metadata.build());
    objects
        .computeIfAbsent(resource.address().qualifiedResource(), _ -> new ArrayList<>())
        .add(ObjectSummary.of(resource, key, Bytes.wrap(JsonWriter.write(whole))));
    return this;
  }

  /// Counts the objects whose row in a list has this level.
  long countInList(String resource, Health.Level level) {
    return objects.getOrDefault(resource, List.of()).stream()
        .filter(object -> object.status().at(NOW).level() == level)
        .count();
  }

  TestCluster select(String namespace) {
    selectedNamespace = namespace;
    return this;
  }

  TestCluster forbid(String resource) {
    objects.remove(resource);
    return this;
  }

  private static ObjectValue parse(String members) {
    String json =
        AGO.matcher("{" + members + "}")
            .replaceAll(ago -> "'" + NOW.minusSeconds(Long.parseLong(ago.group(1))) + "'");
    return JsonReader.readStored(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private static ResourceDefinition resource(String kind) {
    String group = GROUPS.getOrDefault(kind, "");
    String plural = kind.toLowerCase(Locale.ROOT) + (kind.endsWith("s") ? "es" : "s");
    return new ResourceDefinition(
        new GroupVersionResource(group, "v1", plural),
        new GroupVersionKind(group, "v1", kind),
        new GroupVersionKind(group, "v1", kind + "List"),
        kind,
        !CLUSTER_SCOPED.contains(kind),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        new StructSchema(kind, false, List::of),
        plural,
        StorageTraits.DEFAULT);
  }

  ObjectValue report() {
    return Json.tree(Problems.of(new Inventory(objects), selectedNamespace, List.of(), false, NOW));
  }

  /// Returns lines such as `error CrashLoopBackOff Deployment web (3 Pod): message`.
  List<String> rows() {
    return report().objects("problems").stream().map(TestCluster::row).toList();
  }

  private static String row(ObjectValue problem) {
    long count = problem.integer("objects").orElseThrow();
    return "%s %s %s %s%s: %s"
        .formatted(
            problem.text("level").orElseThrow(),
            problem.text("reason").orElseThrow(),
            problem.text("object", "kind").orElseThrow(),
            count == 1 ? problem.text("object", "name").orElseThrow() : "x" + count,
            problem
                .object("affected")
                .map(
                    some ->
                        " (%d %s)"
                            .formatted(
                                some.integer("count").orElseThrow(),
                                some.text("example", "kind").orElseThrow()))
                .orElse(""),
            problem.text("message").orElseThrow());
  }
}
