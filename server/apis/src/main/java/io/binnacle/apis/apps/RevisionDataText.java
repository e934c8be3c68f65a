package io.binnacle.apis.apps;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.RawJson;
import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Locale;
import java.util.Optional;

/// Finds the text that upstream has for a ControllerRevision's `data` at the end of a write. Pure.
record RevisionDataText(Value data, WriteContext context) {
  private static final int PROTOBUF_FIELD = 2;

  /// Whether upstream passes the object through a Go map, which sorts its keys.
  boolean isSorted() {
    return hasType("yaml") || hasType("strategic-merge-patch");
  }

  String ofNewObject() {
    if (isSorted()) {
      return GoValues.json(NumberNormalizer.normalize(data));
    }
    return isPatchedByAdmission() ? data.toJson() : inBody().orElseGet(data::toJson);
  }

  /// @param storedText the text of the `data` of `old`
  String ofUpdate(ObjectValue old, String storedText) {
    String servedText = dataOf(old).toJson();
    boolean isIdleApply = isApplyWithoutChanges(old);
    String text = isIdleApply ? data.toJson() : ofNewObject();
    if (!text.equals(servedText) || (isSorted() && !isIdleApply)) {
      return text;
    }
    // The write returns what it has read. Upstream would have served the stored text, which loses
    // its whitespace in JSON.
    boolean passesJson = isPatchedByAdmission() || !(isIdleApply || hasType("protobuf"));
    return passesJson ? RawJson.compact(storedText) : storedText;
  }

  static Value dataOf(ObjectValue revision) {
    return revision.get("data").orElse(NullValue.NULL);
  }

  private boolean isApplyWithoutChanges(ObjectValue old) {
    ObjectValue applied = ManagedFields.withoutEntries(context.submitted());
    return hasType("apply-patch")
        && (applied.isEmpty() || applied.equals(ManagedFields.withoutEntries(old)));
  }

  private Optional<String> inBody() {
    byte[] body = context.source().body().get();
    try {
      return hasType("protobuf")
          ? Optional.of(RawJson.ofProtobufField(body, PROTOBUF_FIELD)).filter(raw -> !raw.isEmpty())
          : RawJson.ofMember(body, "data");
    } catch (MalformedException e) {
      throw new IllegalStateException("a decoded body is malformed", e);
    }
  }

  private boolean isPatchedByAdmission() {
    return context.source().admissionResult().isPresent();
  }

  private boolean hasType(String part) {
    return context.contentType().split(";", -1)[0].toLowerCase(Locale.ROOT).contains(part);
  }
}
