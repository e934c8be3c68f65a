package io.binnacle.controllers.hollownode.reference;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.EnvVarSource;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.ResourceFieldSelector;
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
      Pod pod, Container container, EnvVarSource source, PodDataLimit limit) {
    Optional<String> value =
        source.fieldRef().isPresent()
            ? Optional.of(field(pod.json(), source.fieldRef().fieldPath()))
            : source.resourceFieldRef().toOptional().flatMap(ref -> resource(pod, container, ref));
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

  private static Optional<String> resource(Pod pod, Container own, ResourceFieldSelector selector) {
    Container container =
        pod.spec()
            .containers()
            .find(each -> each.name().equals(selector.containerName()))
            .orElse(own);
    String resource = selector.resource();
    Quantity divisor = selector.divisor().isZero() ? Quantity.of(1) : selector.divisor();
    return container
        .resources()
        .json()
        .text(resource.split("\\.", 2))
        .flatMap(Quantity::parse)
        .map(each -> each.amount().divide(divisor.amount(), 0, RoundingMode.CEILING).toString())
        .or(() -> resource.startsWith("requests.") ? Optional.of("0") : Optional.empty());
  }
}
