package io.binnacle.apimachinery.diff;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import java.util.function.BiPredicate;

/// Replaces the values of Secrets by placeholders.
public final class SecretValues {
  private static final Value HIDDEN = Value.of("(hidden)");
  private static final Value CHANGED = Value.of("(hidden, changed)");

  private SecretValues() {}

  public static boolean isSecret(GroupVersionResource resource) {
    return resource.qualifiedResource().equals("secrets");
  }

  public static ObjectValue hide(ObjectValue secret) {
    return hide(secret, secret);
  }

  /// Hides the values so that a diff still shows which of them differ from an earlier version.
  public static ObjectValue hide(ObjectValue secret, ObjectValue earlier) {
    ObjectValue withoutData = hide(secret, earlier, (_, _) -> true, "data");
    // kubectl, kapp and others keep a copy of the applied object as JSON, and `--record` keeps the
    // command line.
    return hide(
        withoutData,
        earlier,
        (name, value) ->
            name.equals("kubernetes.io/change-cause")
                || (value instanceof TextValue(String text) && text.startsWith("{")),
        "metadata",
        "annotations");
  }

  private static ObjectValue hide(
      ObjectValue secret,
      ObjectValue earlier,
      BiPredicate<String, Value> isSensitive,
      String... path) {
    Optional<ObjectValue> values = secret.object(path);
    if (values.isEmpty()) {
      return secret;
    }
    ObjectValue old = earlier.object(path).orElse(ObjectValue.empty());
    ObjectValue.Builder hidden = ObjectValue.builder();
    for (int i = 0; i < values.get().size(); i++) {
      String name = values.get().nameAt(i);
      Value value = values.get().valueAt(i);
      Value placeholder = old.get(name).orElse(value).equals(value) ? HIDDEN : CHANGED;
      hidden.append(name, isSensitive.test(name, value) ? placeholder : value);
    }
    return secret.withAt(hidden.build(), path);
  }
}
