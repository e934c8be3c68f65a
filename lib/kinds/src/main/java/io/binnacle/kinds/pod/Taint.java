package io.binnacle.kinds.pod;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// A taint of a node or of a device, without the time at which it was added.
///
/// @param effect `NoSchedule`, `PreferNoSchedule` or `NoExecute`; devices also have `None`
public record Taint(String key, String value, String effect) {
  public static final String NO_SCHEDULE = "NoSchedule";
  public static final String NO_EXECUTE = "NoExecute";

  /// Returns the taints of a node.
  public static List<Taint> of(ObjectValue node) {
    return node.objects("spec", "taints").stream().map(Taint::parse).toList();
  }

  /// Returns the taints of a node that have an effect.
  public static List<Taint> of(ObjectValue node, String effect) {
    return of(node).stream().filter(taint -> taint.effect().equals(effect)).toList();
  }

  public static Taint parse(ObjectValue taint) {
    return new Taint(
        taint.text("key").orElse(""),
        taint.text("value").orElse(""),
        taint.text("effect").orElse(""));
  }
}
