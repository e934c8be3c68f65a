package io.binnacle.server.options;

import io.binnacle.kernel.plugin.ExtensionChoice;
import java.util.List;
import java.util.stream.Stream;

/// Which controllers a server runs.
///
/// @param enabled the controllers that the configuration enables
/// @param byDefault the controllers that run by default, but not on a store that a release without
///   controllers created: they would unexpectedly create and delete objects there
/// @param admissionByDefault the admission plugins that come with the controllers in `byDefault`
public record ControllerOptions(
    List<ExtensionChoice> enabled,
    List<ExtensionChoice> byDefault,
    List<ExtensionChoice> admissionByDefault) {
  public ControllerOptions {
    enabled = List.copyOf(enabled);
    byDefault = List.copyOf(byDefault);
    admissionByDefault = List.copyOf(admissionByDefault);
  }

  public boolean isEmpty() {
    return enabled.isEmpty() && byDefault.isEmpty();
  }

  /// Whether the configuration enables a controller, or it runs by default.
  public boolean includes(String name) {
    return Stream.concat(enabled.stream(), byDefault.stream())
        .anyMatch(choice -> choice.name().equals(name));
  }

  public static ControllerOptions none() {
    return new ControllerOptions(List.of(), List.of(), List.of());
  }
}
