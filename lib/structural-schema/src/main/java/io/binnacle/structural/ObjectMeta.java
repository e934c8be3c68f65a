package io.binnacle.structural;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.JsonTypeName;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.apimachinery.schema.ObjectNormalizer;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.stream.IntStream;

/// Decodes `metadata` as Go's `metav1.ObjectMeta`. Pure.
final class ObjectMeta {
  /// Loaded on first use. The type is the same in all versions.
  private static final class Holder {
    private static final StructSchema SCHEMA =
        KubernetesRelease.DEFAULT.schemas().get("io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta");
  }

  private ObjectMeta() {}

  static StructSchema schema() {
    return Holder.SCHEMA;
  }

  /// @throws IllTypedException with the message of Go's decoder
  static NormalizedObject decode(Value metadata) throws IllTypedException {
    return decode(metadata, NullValue.NULL);
  }

  /// @param known decoded metadata, whose subtrees are skipped; JSON's null if there is none
  static NormalizedObject decode(Value metadata, Value known) throws IllTypedException {
    return switch (metadata) {
      case ObjectValue object ->
          ObjectNormalizer.normalize(
              // Upstream encodes the metadata first, so its integers may be whole floats.
              Subtrees.share((ObjectValue) NumberNormalizer.normalize(object, known), object),
              schema(),
              known instanceof ObjectValue decoded ? decoded : ObjectValue.empty());
      case NullValue _ -> ObjectNormalizer.normalize(ObjectValue.empty(), schema());
      default ->
          throw new IllTypedException(
              "json: cannot unmarshal "
                  + JsonTypeName.of(metadata)
                  + " into Go value of type v1.ObjectMeta");
    };
  }

  /// Returns decoded metadata, or a part of it, with the nulls and the empty and unknown fields
  /// that decoding has dropped. Returns the same instance if there are none.
  static Value withDroppedFields(Value decoded, Value sent) {
    if (decoded.equals(sent)) {
      return decoded;
    }
    if (decoded instanceof ObjectValue kept && sent instanceof ObjectValue all) {
      ObjectValue.Builder members = ObjectValue.builder(all.size());
      for (int i = 0; i < kept.size(); i++) {
        Value original = all.get(kept.nameAt(i)).orElse(kept.valueAt(i));
        members.append(
            kept.nameAt(i),
            original == NullValue.NULL ? original : withDroppedFields(kept.valueAt(i), original));
      }
      for (int i = 0; i < all.size(); i++) {
        if (!kept.has(all.nameAt(i))) {
          members.append(all.nameAt(i), all.valueAt(i));
        }
      }
      return members.build();
    }
    if (decoded instanceof ListValue kept
        && sent instanceof ListValue all
        && kept.size() == all.size()) {
      return new ListValue(
          IntStream.range(0, kept.size())
              .mapToObj(i -> withDroppedFields(kept.get(i), all.get(i)))
              .toList());
    }
    return decoded;
  }

  /// Decodes the fields that have the right types, and drops the others.
  static ObjectValue decodeWellTyped(Value metadata) {
    try {
      return decode(metadata).object();
    } catch (IllTypedException _) {
      ObjectValue kept = metadata instanceof ObjectValue object ? object : ObjectValue.empty();
      for (String name : kept.names()) {
        ObjectValue field = ObjectValue.of(name, kept.get(name).orElse(NullValue.NULL));
        try {
          ObjectNormalizer.normalize(field, schema());
        } catch (IllTypedException _) {
          kept = kept.without(name);
        }
      }
      return decodeWellTyped(kept);
    }
  }
}
