package io.binnacle.controllers.hollownode.reference;

import io.binnacle.controllers.hollownode.reference.Reference.Lookup;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The data of the ConfigMaps and Secrets of one pod. Reads and decodes each object once, however
/// often the pod refers to it. Confined to one thread.
public final class PodData {
  private final Lookup objects;
  private final PodDataLimit limit;
  private final Map<Reference, Optional<Decoded>> decoded = new HashMap<>();

  /// @param variables the values that can become environment variables, by key
  /// @param files these and the binary values
  record Decoded(Map<String, byte[]> variables, Map<String, byte[]> files) {}

  public PodData(Lookup objects, PodDataLimit limit) {
    this.objects = objects;
    this.limit = limit;
  }

  PodDataLimit limit() {
    return limit;
  }

  String token(String audience) {
    return objects.token(audience);
  }

  /// Returns empty if the object does not exist.
  Optional<Decoded> of(Reference reference) {
    return decoded.computeIfAbsent(
        reference,
        _ -> {
          // Also stops a pod that is over its limit before it parses another object.
          limit.spend(0);
          return objects.find(reference).map(object -> decode(reference, object));
        });
  }

  private Decoded decode(Reference reference, ObjectValue object) {
    Map<String, byte[]> variables = reference.data(object);
    Map<String, byte[]> files = reference.binaryData(object);
    files.putAll(variables);
    files.forEach((key, content) -> limit.spend((long) key.length() + content.length));
    return new Decoded(variables, files);
  }
}
