package io.binnacle.cel;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What is known about a value before the evaluation.
///
/// @param path where [SizeEstimates] finds the declared limits; empty for a computed value
/// @param contents known only for lists and maps that the expression builds
record Shape(List<String> path, Optional<Size> size, Optional<Contents> contents) {
  static final Shape UNKNOWN = at(List.of());

  /// The sizes of the keys and values of a map, or of the indexes and items of a list.
  record Contents(boolean isList, Size keys, Size values) {
    Contents or(Contents other) {
      return new Contents(isList, keys.or(other.keys), values.or(other.values));
    }
  }

  static Shape at(List<String> path) {
    return new Shape(path, Optional.empty(), Optional.empty());
  }

  static Shape computed(Size size, Optional<Contents> contents) {
    return new Shape(List.of(), Optional.of(size), contents);
  }

  Size sizeOrUnknown() {
    return size.orElse(Size.UNKNOWN);
  }

  Shape withSize(Optional<Size> newSize) {
    return new Shape(path, newSize, contents);
  }

  Shape withoutPath() {
    return new Shape(List.of(), size, contents);
  }

  /// Returns the shape of a field. As in Kubernetes, a part of a computed value starts a new path,
  /// so that it has the limits of a variable.
  Shape part(String name) {
    return at(Stream.concat(path.stream(), Stream.of(name)).toList());
  }

  /// Returns the shape of any item of a list, or any value of a map.
  Shape anyValue() {
    return part("@values").withSize(contents.map(Contents::values));
  }

  /// Returns the shape of any index of a list, or any key of a map.
  Shape anyKey(boolean isList) {
    return part(isList ? "@indices" : "@keys").withSize(contents.map(Contents::keys));
  }
}
