package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.ArrayList;
import java.util.List;

/// Lists the containers of a pod in the order of upstream's `VisitContainers`. Pure.
public final class Containers {
  private Containers() {}

  /// Returns the init containers, then the regular and the ephemeral ones.
  public static List<ValidatedField> all(ValidatedField spec) {
    List<ValidatedField> containers = new ArrayList<>(spec.field("initContainers").items());
    containers.addAll(spec.field("containers").items());
    containers.addAll(spec.field("ephemeralContainers").items());
    return containers;
  }
}
