package io.binnacle.controllers.hollownode.reference;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads the fields of a pod that `fieldRef` and `resourceFieldRef` select.
final class DownwardApi {
  private static final Pattern ENTRY = Pattern.compile("metadata\\.(\\w+)\\['(.*)'\\]");

  private DownwardApi() {}

  /// Returns empty for other sources, and for a limit that the container does not set.
  ///
  /// @param source a `valueFrom`, or an item of a `downwardAPI` volume
  static Optional<String> value(
      ObjectValue pod, ObjectValue container, ObjectValue source, PodDataLimit limit) {
    Optional<String> value =
        source
            .text("fieldRef", "fieldPath")
            .map(path -> field(pod, path))
            .or(
                () ->
                    source
                        .object("resourceFieldRef")
                        .flatMap(ref -> resource(pod, container, ref)));
    value.ifPresent(text -> limit.spend(text.length()));
    return value;
  }

  private static String field(ObjectValue pod, String path) {
    Matcher entry = ENTRY.matcher(path);
    if (entry.matches()) {
      return pod.text("metadata", entry.group(1), entry.group(2)).orElse("");
    }
    String[] names = path.split("\\.", -1);
    return switch (path) {
      case "metadata.labels", "metadata.annotations" ->
          lines(pod.object(names).orElse(ObjectValue.empty()));
      case "status.podIPs", "status.hostIPs" ->
          pod.objects(names).stream()
              .flatMap(address -> address.text("ip").stream())
              .collect(Collectors.joining(","));
      default -> pod.text(names).orElse("");
    };
  }

  private static String lines(ObjectValue map) {
    return map.names().stream()
        .sorted()
        .map(name -> name + "=" + FieldError.quote(map.text(name).orElse("")))
        .collect(Collectors.joining("\n"));
  }

  private static Optional<String> resource(ObjectValue pod, ObjectValue own, ObjectValue selector) {
    ObjectValue container =
        pod.objects("spec", "containers").stream()
            .filter(each -> each.text("name").equals(selector.text("containerName")))
            .findFirst()
            .orElse(own);
    String resource = selector.text("resource").orElse("");
    Quantity divisor =
        selector
            .text("divisor")
            .flatMap(Quantity::parse)
            .filter(quantity -> !quantity.isZero())
            .orElse(Quantity.of(1));
    return container
        .object("resources")
        .flatMap(resources -> resources.text(resource.split("\\.", 2)))
        .flatMap(Quantity::parse)
        .map(each -> each.amount().divide(divisor.amount(), 0, RoundingMode.CEILING).toString())
        .or(() -> resource.startsWith("requests.") ? Optional.of("0") : Optional.empty());
  }
}
