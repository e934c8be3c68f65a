package io.binnacle.admission;

import io.binnacle.views.ApiObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the default StorageClass or IngressClass, as kube-apiserver does when several are marked
/// as the default.
public final class DefaultClass {
  private static final Comparator<ApiObject<?>> NEWEST_FIRST =
      Comparator.<ApiObject<?>, Instant>comparing(
              object -> object.metadata().creationTimestamp().orElse(Instant.MIN))
          .reversed()
          .thenComparing(ApiObject::name);

  private DefaultClass() {}

  /// Returns the name of the newest class for which one of the annotations is `true`; of several
  /// with the same creation time, the first by name.
  public static Optional<String> find(List<? extends ApiObject<?>> classes, String... annotations) {
    return classes.stream()
        .filter(
            each ->
                Stream.of(annotations).anyMatch(key -> "true".equals(each.annotations().get(key))))
        .min(NEWEST_FIRST)
        .map(found -> found.name());
  }
}
