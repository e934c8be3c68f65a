package io.binnacle.apis.resource;

import static io.binnacle.apis.defaults.ListItems.mapObjectsAt;
import static io.binnacle.apis.defaults.TypeDefault.computed;

import io.binnacle.apis.conversion.FieldMapping;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// What differs in `resource.k8s.io/v1beta1`: a request has the fields of `exactly` itself, and a
/// device has its fields in `basic`.
public final class ResourceV1beta1 {
  private static final String GROUP = "resource.k8s.io";
  private static final Value STABLE = Value.of(GROUP + "/v1");
  private static final Value BETA = Value.of(GROUP + "/v1beta1");

  private ResourceV1beta1() {}

  public static KindBuilder claims(KindBuilder kind) {
    return withRequests(kind, "ResourceClaim", List.of("spec", "devices", "requests"));
  }

  public static KindBuilder claimTemplates(KindBuilder kind) {
    return withRequests(
        kind, "ResourceClaimTemplate", List.of("spec", "spec", "devices", "requests"));
  }

  /// Each kind has the defaults of its requests, since it can be enabled without the other.
  private static KindBuilder withRequests(KindBuilder kind, String type, List<String> path) {
    return kind.conversion(new Requests(kind.address().resource(), path))
        .defaults(
            computed(
                "resource.v1beta1." + type,
                object -> withItems(object, path, ResourceV1beta1::withDefaults)));
  }

  public static KindBuilder slices(KindBuilder kind) {
    return kind.conversion(new Devices())
        .defaults(
            computed("resource.v1beta1.BasicDevice", ResourceSliceKind::withAllocationMultipliers));
  }

  /// A request without a class has subrequests instead, and must have no mode.
  private static ObjectValue withDefaults(ObjectValue request) {
    if (request.text("deviceClassName").orElse("").isEmpty()) {
      return request;
    }
    return ResourceClaimKind.withDeviceCount(
        request.text("allocationMode").orElse("").isEmpty()
            ? request.with("allocationMode", Value.of("ExactCount"))
            : request);
  }

  /// @param path that of the list of requests
  private record Requests(String resource, List<String> path) implements FieldMapping {
    private static final String EXACTLY = "exactly";
    private static final Set<String> OWN_FIELDS = Set.of("name", "firstAvailable");

    /// Go writes this field even if a request has none of the fields of `exactly`.
    private static final ObjectValue UNSET = ObjectValue.of("deviceClassName", Value.of(""));

    @Override
    public GroupVersionResource storage() {
      return new GroupVersionResource(GROUP, "v1", resource);
    }

    @Override
    public ObjectValue toStorage(ObjectValue served) {
      return withItems(served, path, Requests::withExactly).with("apiVersion", STABLE);
    }

    private static ObjectValue withExactly(ObjectValue request) {
      ObjectValue nested = nest(request, EXACTLY, OWN_FIELDS);
      ObjectValue exactly = nested.object(EXACTLY).orElseThrow();
      return exactly.size() == 0 || exactly.equals(UNSET) ? nested.without(EXACTLY) : nested;
    }

    @Override
    public ObjectValue fromStorage(ObjectValue stored) {
      return withItems(
              stored,
              path,
              request ->
                  flatten(request.has(EXACTLY) ? request : request.with(EXACTLY, UNSET), EXACTLY))
          .with("apiVersion", BETA);
    }

    @Override
    public String servedPath(String storagePath) {
      return storagePath.replaceFirst("(requests\\[\\d+])\\.exactly\\.", "$1.");
    }
  }

  private record Devices() implements FieldMapping {
    private static final String BASIC = "basic";
    private static final List<String> PATH = List.of("spec", "devices");

    @Override
    public GroupVersionResource storage() {
      return new GroupVersionResource(GROUP, "v1", "resourceslices");
    }

    @Override
    public ObjectValue toStorage(ObjectValue served) {
      return withItems(served, PATH, device -> flatten(device, BASIC)).with("apiVersion", STABLE);
    }

    @Override
    public ObjectValue fromStorage(ObjectValue stored) {
      return withItems(stored, PATH, device -> nest(device, BASIC, Set.of("name")))
          .with("apiVersion", BETA);
    }

    @Override
    public String servedPath(String storagePath) {
      return storagePath.replaceFirst("^(spec\\.devices\\[\\d+])\\.(?!name$)", "$1.basic.");
    }
  }

  /// Moves all fields of an object but some into a member.
  private static ObjectValue nest(ObjectValue object, String member, Set<String> staying) {
    ObjectValue.Builder outer = ObjectValue.builder();
    ObjectValue.Builder inner = ObjectValue.builder();
    for (int i = 0; i < object.size(); i++) {
      ObjectValue.Builder target = staying.contains(object.nameAt(i)) ? outer : inner;
      target.append(object.nameAt(i), object.valueAt(i));
    }
    return outer.put(member, inner.build()).build();
  }

  /// Replaces a member by its fields.
  private static ObjectValue flatten(ObjectValue object, String member) {
    ObjectValue inner = object.object(member).orElse(ObjectValue.empty());
    ObjectValue result = object.without(member);
    for (int i = 0; i < inner.size(); i++) {
      result = result.with(inner.nameAt(i), inner.valueAt(i));
    }
    return result;
  }

  private static ObjectValue withItems(
      ObjectValue object, List<String> path, UnaryOperator<ObjectValue> change) {
    return mapObjectsAt(object, change, path.toArray(String[]::new));
  }
}
