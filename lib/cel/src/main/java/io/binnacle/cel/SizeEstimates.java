package io.binnacle.cel;

import java.util.List;
import java.util.Optional;

/// Estimates the size of the value at a path, such as `self.spec.ports`, from the limits in the
/// type of the variable.
///
/// @param root the type of the variable with which the path begins
/// @param onlyVariable the only variable whose type is known; the sizes of all others are unknown.
///   Empty if every variable has the type `root`
record SizeEstimates(DeclaredType root, Optional<String> onlyVariable) {
  /// Returns the size of the value at a path; empty if unknown.
  ///
  /// @param path the name of a variable, then names of fields, or `@indices`, `@keys` and `@values`
  ///   for parts of a list or a map
  Optional<Size> of(List<String> path) {
    if (path.isEmpty() || onlyVariable.filter(name -> !name.equals(path.getFirst())).isPresent()) {
      return Optional.empty();
    }
    Optional<DeclaredType> type = Optional.of(root);
    for (String step : path.subList(1, path.size())) {
      type = type.flatMap(outer -> part(outer, step));
    }
    return type.map(t -> Size.of(0, t.maxElements()));
  }

  private static Optional<DeclaredType> part(DeclaredType outer, String step) {
    return switch (outer) {
      case DeclaredType.ListType list when step.equals("@values") -> Optional.of(list.element());
      case DeclaredType.MapType map when step.equals("@values") -> Optional.of(map.value());
      case DeclaredType.MapType map when step.equals("@keys") -> Optional.of(map.key());
      // All attributes of a device have the same limit, whatever their name.
      case DeclaredType.MapType map
          when map.value() instanceof DeclaredType.SimpleType(String name, long _, long _)
              && name.equals("any") ->
          Optional.of(map.value());
      case DeclaredType.ObjectType object -> Optional.ofNullable(object.fields().get(step));
      case DeclaredType.OptionalType optional -> part(optional.value(), step);
      default -> Optional.empty();
    };
  }
}
