package io.binnacle.cel.library;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.HashMap;
import java.util.Map;

/// Finds the implementations of the functions that CEL expressions can call.
public final class Functions {
  private Functions() {}

  /// Returns the implementations of a Kubernetes version. A key is the id of an overload, or the
  /// name of a function that has one implementation for all of its overloads.
  public static Map<String, Implementation> of(KubernetesVersion version) {
    Map<String, Implementation> all = new HashMap<>();
    StandardLibrary.addTo(all);
    TimeLibrary.addTo(all);
    StringLibrary.addTo(all, version);
    ListLibrary.addTo(all, version);
    OptionalLibrary.addTo(all);
    RegexLibrary.addTo(all);
    UrlLibrary.addTo(all);
    AddressLibrary.addTo(all);
    QuantityLibrary.addTo(all);
    SemverLibrary.addTo(all);
    NamedFormatLibrary.addTo(all);
    AuthorizationLibrary.addTo(all);
    return HashTables.copyOf(all);
  }
}
