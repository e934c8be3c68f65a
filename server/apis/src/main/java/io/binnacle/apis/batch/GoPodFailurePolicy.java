package io.binnacle.apis.batch;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Converts a pod failure policy to the Go structs that kube-apiserver prints in error messages.
/// Pure.
final class GoPodFailurePolicy {
  private GoPodFailurePolicy() {}

  static ObjectValue of(ObjectValue policy) {
    return ObjectValue.of("Rules", list(policy.get("rules"), GoPodFailurePolicy::rule));
  }

  private static Value rule(ObjectValue rule) {
    Value codes =
        rule.object("onExitCodes")
            .map(c -> withGoNames(c, List.of("containerName", "operator", "values")))
            .orElse(NullValue.NULL);
    return ObjectValue.builder()
        .put("Action", rule.text("action").orElse(""))
        .put("OnExitCodes", codes)
        .put(
            "OnPodConditions",
            list(rule.get("onPodConditions"), c -> withGoNames(c, List.of("type", "status"))))
        .build();
  }

  private static Value list(Optional<Value> list, Function<ObjectValue, Value> item) {
    return list.isPresent() && list.get() instanceof ListValue items
        ? new ListValue(items.items().stream().map(v -> item.apply((ObjectValue) v)).toList())
        : NullValue.NULL;
  }

  private static Value withGoNames(ObjectValue object, List<String> names) {
    ObjectValue.Builder renamed = ObjectValue.builder();
    for (String name : names) {
      String goName = Character.toUpperCase(name.charAt(0)) + name.substring(1);
      renamed.put(goName, object.get(name).orElse(NullValue.NULL));
    }
    return renamed.build();
  }
}
