package io.binnacle.authz.rbac;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Reads the default roles and bindings of Kubernetes, and those that kubeadm adds, from
/// `roles.txt`, whose first lines describe its format.
final class DefaultRoles {
  private static final String API_GROUP = "rbac.authorization.k8s.io";
  private static final String AUTO_UPDATE = "rbac.authorization.kubernetes.io/autoupdate";
  private static final String CORE_GROUP = "core";
  private static final String GATE = "gate=";

  /// More different APIs than this in one process are rare, and only cost time to read again.
  private static final int MOST_SHARED = 16;

  private static final BoundedCache<KubernetesFeatures, List<ObjectValue>> SHARED =
      new BoundedCache<>(MOST_SHARED);

  private final List<ObjectValue> objects = new ArrayList<>();
  private String kind = "";
  private ObjectValue object = ObjectValue.empty();
  private List<Value> rulesOrSubjects = new ArrayList<>();

  private DefaultRoles() {}

  /// Returns the roles and bindings of control planes with these features, which all of them share.
  static List<ObjectValue> objects(KubernetesFeatures features) {
    return SHARED.get(features, DefaultRoles::read);
  }

  private static List<ObjectValue> read(KubernetesFeatures features) {
    DefaultRoles parser = new DefaultRoles();
    boolean objectApplies = false;
    for (String line : JarResource.text(DefaultRoles.class, "roles.txt").lines().toList()) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      String[] parts = line.split(" if ", 2);
      boolean applies = parts.length == 1 || holds(parts[1], features);
      if (!line.startsWith(" ")) {
        objectApplies = applies;
      }
      if (applies && objectApplies) {
        parser.parseLine(parts[0]);
      }
    }
    parser.finishObject();
    return List.copyOf(parser.objects);
  }

  private static boolean holds(String conditions, KubernetesFeatures features) {
    return VersionRange.includes(conditions, features.version())
        && Arrays.stream(conditions.split(" ", -1))
            .filter(word -> word.startsWith(GATE))
            .allMatch(word -> features.isEnabled(word.substring(GATE.length())));
  }

  private void parseLine(String line) {
    String[] words = line.strip().split(" ", -1);
    if (!line.startsWith(" ")) {
      finishObject();
      beginObject(words);
      return;
    }
    switch (words[0]) {
      case "label" -> object = object.withAt(Value.of(words[2]), "metadata", "labels", words[1]);
      case "aggregate" -> aggregate(words);
      case "role" ->
          object =
              object.with(
                  "roleRef",
                  ObjectValue.builder()
                      .put("apiGroup", API_GROUP)
                      .put("kind", words[1])
                      .put("name", words[2])
                      .build());
      case "rule" -> rulesOrSubjects.add(rule(words));
      case "subject" -> rulesOrSubjects.add(subject(words));
      default -> throw new IllegalStateException("roles.txt: " + line);
    }
  }

  private void beginObject(String[] words) {
    kind = words[0];
    ObjectValue.Builder metadata = ObjectValue.builder();
    int slash = words[1].indexOf('/');
    metadata.put("name", words[1].substring(slash + 1));
    if (slash >= 0) {
      metadata.put("namespace", words[1].substring(0, slash));
    }
    if (!Arrays.asList(words).contains("unmarked")) {
      metadata.put("annotations", ObjectValue.of(AUTO_UPDATE, Value.of("true")));
      metadata.put(
          "labels", ObjectValue.of("kubernetes.io/bootstrapping", Value.of("rbac-defaults")));
    }
    object =
        ObjectValue.builder()
            .put("apiVersion", API_GROUP + "/v1")
            .put("kind", kind)
            .put("metadata", metadata.build())
            .build();
    rulesOrSubjects = new ArrayList<>();
  }

  private void finishObject() {
    if (kind.isEmpty()) {
      return;
    }
    String field = kind.endsWith("Binding") ? "subjects" : "rules";
    // A role has `rules` even if there are none, unless a controller aggregates them.
    boolean isRequired = field.equals("rules") && !object.has("aggregationRule");
    if (isRequired || !rulesOrSubjects.isEmpty()) {
      object = object.with(field, new ListValue(rulesOrSubjects));
    }
    objects.add(object);
    kind = "";
  }

  private void aggregate(String[] words) {
    List<Value> selectors =
        new ArrayList<>(object.items("aggregationRule", "clusterRoleSelectors"));
    selectors.add(ObjectValue.of("matchLabels", ObjectValue.of(words[1], Value.of(words[2]))));
    object = object.withAt(new ListValue(selectors), "aggregationRule", "clusterRoleSelectors");
  }

  private static ObjectValue rule(String[] words) {
    ObjectValue.Builder rule = ObjectValue.builder();
    for (int i = 1; i < words.length; i++) {
      int equals = words[i].indexOf('=');
      String name = words[i].substring(0, equals);
      List<Value> values = new ArrayList<>();
      for (String value : words[i].substring(equals + 1).split(",", -1)) {
        boolean core = name.equals("apiGroups") && value.equals(CORE_GROUP);
        values.add(new TextValue(core ? "" : value));
      }
      rule.put(name, new ListValue(values));
    }
    return rule.build();
  }

  private static ObjectValue subject(String[] words) {
    ObjectValue.Builder subject = ObjectValue.builder();
    subject.put("kind", words[1]);
    if (words[1].equals("ServiceAccount")) {
      int slash = words[2].indexOf('/');
      subject.put("name", words[2].substring(slash + 1));
      subject.put("namespace", words[2].substring(0, slash));
    } else {
      subject.put("apiGroup", API_GROUP);
      subject.put("name", words[2]);
    }
    return subject.build();
  }

  /// Returns a default binding with the subjects, labels and annotations of another, reconciled as
  /// if it existed.
  static ObjectValue modeledOn(ObjectValue wanted, ObjectValue model) {
    ObjectValue metadata =
        ObjectValues.copyMembers(
            wanted.object("metadata").orElseThrow(),
            model.object("metadata").orElseThrow(),
            List.of("labels", "annotations"));
    return reconcile(
        wanted,
        wanted.with("metadata", metadata).with("subjects", new ListValue(model.items("subjects"))));
  }

  /// Adds missing rules or subjects to an existing object, unless its annotation `autoupdate` is
  /// false. Rules and subjects that an administrator added are kept.
  static ObjectValue reconcile(ObjectValue wanted, ObjectValue existing) {
    boolean autoUpdateOff = existing.hasTextAt("false", "metadata", "annotations", AUTO_UPDATE);
    String field = wanted.has("roleRef") ? "subjects" : "rules";
    if (autoUpdateOff || wanted.items(field).isEmpty()) {
      return existing;
    }
    List<Value> merged = new ArrayList<>(existing.items(field));
    for (Value part : wanted.items(field)) {
      if (!merged.contains(part)) {
        merged.add(part);
      }
    }
    return merged.size() == existing.items(field).size()
        ? existing
        : existing.with(field, new ListValue(merged));
  }
}
