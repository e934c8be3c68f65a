package io.binnacle.discovery;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Collects common parameters in the member `parameters` of the OpenAPI 2 document, and replaces
/// them in the paths by references. The key of a parameter is its name and a hash. Confined to one
/// thread.
final class SharedParameters {
  /// The parameters that stay in the paths, since older versions of kubectl look for them there.
  private static final List<String> UNSHARED = List.of("name", "fieldValidation", "dryRun");

  /// How references to apimachinery's types begin. Bodies of other types stay in the paths too: few
  /// paths share them.
  private static final String APIMACHINERY = "#/definitions/io.k8s.apimachinery";

  /// The order of the members in the hashed text.
  private static final List<String> HASHED =
      List.of("uniqueItems", "type", "description", "name", "in", "required", "schema");

  private static final long FNV_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;
  private static final int HASH_BYTES = 6;

  private final Map<String, Value> shared = new TreeMap<>();

  /// Returns the paths with references to shared parameters.
  ObjectValue replace(ObjectValue paths) {
    ObjectValue.Builder replaced = ObjectValue.builder(paths.size());
    for (int i = 0; i < paths.size(); i++) {
      replaced.put(paths.nameAt(i), replaceInPath((ObjectValue) paths.valueAt(i)));
    }
    return replaced.build();
  }

  /// Returns the shared parameters, after all paths were replaced.
  ObjectValue all() {
    return ObjectValue.of(shared);
  }

  private ObjectValue replaceInPath(ObjectValue path) {
    ObjectValue replaced = replaceInList(path);
    for (int i = 0; i < path.size(); i++) {
      if (path.valueAt(i) instanceof ObjectValue operation) {
        replaced = replaced.with(path.nameAt(i), replaceInList(operation));
      }
    }
    return replaced;
  }

  private ObjectValue replaceInList(ObjectValue holder) {
    List<Value> parameters = holder.items("parameters");
    return parameters.isEmpty()
        ? holder
        : holder.with(
            "parameters",
            new ListValue(
                parameters.stream()
                    .<Value>map(parameter -> referenceTo((ObjectValue) parameter))
                    .toList()));
  }

  private ObjectValue referenceTo(ObjectValue parameter) {
    String name = parameter.text("name").orElse("");
    String reference = parameter.text("schema", "$ref").orElse(APIMACHINERY);
    if (UNSHARED.contains(name) || !reference.startsWith(APIMACHINERY)) {
      return parameter;
    }
    String key = name + "-" + hash(parameter);
    shared.put(key, parameter);
    return ObjectValue.of("$ref", Value.of("#/parameters/" + key));
  }

  /// Returns the beginning of the FNV-1 hash of a parameter.
  private static String hash(ObjectValue parameter) {
    ObjectValue.Builder ordered = ObjectValue.builder();
    for (String member : HASHED) {
      parameter.get(member).ifPresent(value -> ordered.put(member, value));
    }
    long hash = FNV_BASIS;
    for (byte b : JsonWriter.text(ordered.build()).getBytes(StandardCharsets.UTF_8)) {
      hash = hash * FNV_PRIME ^ (b & 0xff);
    }
    byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(hash).array();
    return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(bytes, HASH_BYTES));
  }
}
