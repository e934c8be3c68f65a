package io.binnacle.apis.core.pod;

import io.binnacle.apis.defaults.ListItems;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Copies AppArmor profiles from the deprecated annotations of a new pod into its fields. Pure.
final class AppArmorAnnotations {
  private static final String PREFIX = "container.apparmor.security.beta.kubernetes.io/";
  private static final String LOCALHOST = "localhost/";
  private static final String[] PROFILE_PATH = {"securityContext", "appArmorProfile"};
  private static final int MAX_NAME_LENGTH = 4095;

  private AppArmorAnnotations() {}

  /// @param warnings receives the warnings about deprecated annotations
  static ObjectValue copyToFields(ObjectValue pod, Consumer<String> warnings) {
    Optional<ObjectValue> annotations = pod.object("metadata", "annotations");
    boolean unaffected =
        annotations.isEmpty()
            || annotations.get().names().stream().noneMatch(name -> name.startsWith(PREFIX))
            || pod.text("spec", "os", "name").orElse("").equals("windows");
    if (unaffected) {
      return pod;
    }
    ObjectValue result = pod;
    for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
      result =
          ListItems.mapObjectsAt(
              result, container -> copyToFields(container, pod, warnings), "spec", list);
    }
    return result;
  }

  private static ObjectValue copyToFields(
      ObjectValue container, ObjectValue pod, Consumer<String> warnings) {
    String key = PREFIX + container.text("name").orElse("");
    Optional<String> annotation = pod.text("metadata", "annotations", key);
    if (annotation.isEmpty() || container.at(PROFILE_PATH).isPresent()) {
      return container;
    }
    Optional<ObjectValue> profile = profile(annotation.get());
    if (profile.isPresent()
        && profile.equals(pod.at("spec", "securityContext", "appArmorProfile"))) {
      return container;
    }
    warnings.accept(
        "metadata.annotations["
            + key
            + "]: deprecated since v1.30; use the \"appArmorProfile\" field instead");
    return profile.isPresent() ? container.withAt(profile.get(), PROFILE_PATH) : container;
  }

  /// Returns the profile that an annotation names; empty if its value is invalid.
  private static Optional<ObjectValue> profile(String annotation) {
    return switch (annotation) {
      case "unconfined" -> Optional.of(ObjectValue.of("type", Value.of("Unconfined")));
      case "runtime/default" -> Optional.of(ObjectValue.of("type", Value.of("RuntimeDefault")));
      default ->
          Optional.of(annotation)
              .filter(text -> text.startsWith(LOCALHOST))
              .map(text -> text.substring(LOCALHOST.length()))
              .filter(
                  name ->
                      !name.isEmpty()
                          && name.equals(name.strip())
                          && name.length() <= MAX_NAME_LENGTH)
              .map(
                  name ->
                      ObjectValue.builder()
                          .put("type", "Localhost")
                          .put("localhostProfile", name)
                          .build());
    };
  }
}
