package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Converts parts of pods to the Go structs of Kubernetes' internal API types, as kube-apiserver
/// prints them in error messages. Unlike objects of `v1`, these structs contain unset fields too,
/// and some fields have another name, order or place. Immutable.
public final class GoPodStructs {
  private static final Map<KubernetesVersion, GoPodStructs> BY_VERSION = new ConcurrentHashMap<>();

  /// Fields that are in the pod specification in `v1`, but in the security context in the internal
  /// type before 1.37.
  private static final Set<String> HOST_FIELDS =
      Set.of("hostNetwork", "hostPID", "hostIPC", "shareProcessNamespace", "hostUsers");

  private final Map<String, List<Member>> types;

  private GoPodStructs(KubernetesVersion version) {
    this.types = read(version);
  }

  /// Returns the structs of the Kubernetes version for which a field is validated.
  public static GoPodStructs forVersionOf(ValidatedField field) {
    return BY_VERSION.computeIfAbsent(field.features().version(), GoPodStructs::new);
  }

  /// A field of an internal type: its Go name, its name in `v1` and its type.
  private record Member(String goName, String name, String type) {}

  private static Map<String, List<Member>> read(KubernetesVersion version) {
    Map<String, List<Member>> types = new LinkedHashMap<>();
    List<Member> members = new ArrayList<>();
    for (String line :
        JarResource.text(GoPodStructs.class, "go-pod-structs.txt").lines().toList()) {
      if (!VersionRange.includes(line, version)) {
        continue;
      }
      if (line.startsWith(" ")) {
        String[] parts = line.strip().split(" ", -1);
        members.add(new Member(parts[0], parts[1], parts[2]));
      } else if (!line.startsWith("#")) {
        members = new ArrayList<>();
        types.put(line, members);
      }
    }
    return HashTables.copyOf(types);
  }

  /// Formats a part of a pod as its internal type, as one line of JSON.
  ///
  /// @param type the name of the internal type
  public static String toJson(String type, ValidatedField part) {
    return JsonWriter.text(forVersionOf(part).of(type, part.shownObject()));
  }

  private static boolean isNotEmpty(Value value) {
    return !(value instanceof ListValue list && list.isEmpty())
        && !(value instanceof ObjectValue object && object.isEmpty());
  }

  /// Converts a part of a pod to the internal type.
  public ObjectValue of(String type, ObjectValue object) {
    List<Member> members = types.get(type);
    if (members == null) {
      throw new IllegalArgumentException("go-pod-structs.txt has no type " + type);
    }
    ObjectValue source = type.equals("PodSpec") ? withHostFieldsInContext(object) : object;
    ObjectValue.Builder struct = ObjectValue.builder(members.size());
    for (Member member : members) {
      if (member.type().equals("inline")) {
        ObjectValue inline = object.object(member.name()).orElse(ObjectValue.empty());
        // `ObjectMeta` has JSON tags and omits empty fields.
        inline
            .names()
            .forEach(
                name ->
                    inline
                        .get(name)
                        .filter(GoPodStructs::isNotEmpty)
                        .ifPresent(v -> struct.put(name, v)));
      } else {
        Optional<Value> value = source.get(member.name()).filter(v -> !(v instanceof NullValue));
        struct.put(member.goName(), value(member.type(), value));
      }
    }
    return struct.build();
  }

  private static ObjectValue withHostFieldsInContext(ObjectValue spec) {
    if (!spec.has("securityContext") && HOST_FIELDS.stream().noneMatch(spec::has)) {
      return spec;
    }
    ObjectValue context = spec.object("securityContext").orElse(ObjectValue.empty());
    for (String name : HOST_FIELDS) {
      Optional<Value> value = spec.get(name);
      context = value.isPresent() ? context.with(name, value.get()) : context;
    }
    return spec.with("securityContext", context);
  }

  private Value value(String type, Optional<Value> value) {
    if (type.startsWith("*")) {
      return value.isEmpty() ? NullValue.NULL : value(type.substring(1), value);
    }
    if (type.startsWith("[]")) {
      return value.isPresent() && value.get() instanceof ListValue list
          ? new ListValue(
              list.items().stream()
                  .map(item -> value(type.substring(2), Optional.of(item)))
                  .toList())
          : NullValue.NULL;
    }
    return switch (type) {
      case "raw" -> value.orElse(NullValue.NULL);
      case "string" -> value.orElse(new TextValue(""));
      case "bool" -> value.orElse(BoolValue.FALSE);
      case "int", "number" -> value.orElse(NumberValue.of(0));
      case "quantity" -> value.orElse(new TextValue("0"));
      default ->
          of(
              type,
              value
                  .filter(ObjectValue.class::isInstance)
                  .map(ObjectValue.class::cast)
                  .orElse(ObjectValue.empty()));
    };
  }
}
