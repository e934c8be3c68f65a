package io.binnacle.cel.library;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Finds the implementations of the functions that CEL expressions can call.
public final class Functions {
  private static final Map<String, Implementation> ALL = new HashMap<>();

  static {
    StandardLibrary.addTo(ALL);
    TimeLibrary.addTo(ALL);
    StringLibrary.addTo(ALL);
    ListLibrary.addTo(ALL);
    OptionalLibrary.addTo(ALL);
    RegexLibrary.addTo(ALL);
    UrlLibrary.addTo(ALL);
    AddressLibrary.addTo(ALL);
    QuantityLibrary.addTo(ALL);
    SemverLibrary.addTo(ALL);
    NamedFormatLibrary.addTo(ALL);
    AuthorizationLibrary.addTo(ALL);
  }

  private Functions() {}

  /// Returns an implementation; empty if there is none.
  ///
  /// @param name the id of an overload, or the name of a function that has one implementation for
  ///   all of its overloads
  public static Optional<Implementation> find(String name) {
    return Optional.ofNullable(ALL.get(name));
  }
}
