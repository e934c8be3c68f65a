package io.binnacle.cel.library;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.cel.value.CelValue;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Finds the implementations of the functions that CEL expressions can call.
public final class Functions {
  private final Map<String, Implementation> byName = new HashMap<>();

  private Functions() {}

  /// Returns the implementations of a Kubernetes version. A key is the id of an overload, or the
  /// name of a function that has one implementation for all of its overloads.
  public static Map<String, Implementation> of(KubernetesVersion version) {
    Functions all = new Functions();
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
    NamedFormatLibrary.addTo(all, version);
    AuthorizationLibrary.addTo(all);
    return HashTables.copyOf(all.byName);
  }

  /// @param <A> the class of the argument; `CelValue`, unless the overload checks its type
  @SuppressWarnings("unchecked") // The function casts its argument itself.
  <A extends CelValue> void unary(String name, Function<A, CelValue> function) {
    byName.put(name, new Implementation.Unary((Function<CelValue, CelValue>) function));
  }

  @SuppressWarnings("unchecked") // As above.
  <A extends CelValue, B extends CelValue> void binary(
      String name, BiFunction<A, B, CelValue> function) {
    byName.put(
        name, new Implementation.Binary((BiFunction<CelValue, CelValue, CelValue>) function));
  }

  void variadic(String name, Function<CelValue[], CelValue> function) {
    byName.put(name, new Implementation.Variadic(function));
  }
}
