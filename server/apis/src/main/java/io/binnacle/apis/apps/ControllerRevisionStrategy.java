package io.binnacle.apis.apps;

import static io.binnacle.apis.apps.RevisionDataText.dataOf;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.codec.RawJson;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.kind.ClusterLookups;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The strategy for ControllerRevisions. Upstream compares their immutable `data` byte by byte, so
/// other whitespace or another order of keys is a change.
record ControllerRevisionStrategy(KindTraits traits, ClusterLookups lookups) implements Strategy {
  private static final GroupVersionResource RESOURCE =
      new GroupVersionResource("apps", "v1", "controllerrevisions");

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    // Replacing a member by an equal one would keep its order.
    return new RevisionDataText(dataOf(object), context).isSorted() && object.has("data")
        ? object.without("data").with("data", GoValues.withSortedNames(dataOf(object)))
        : object;
  }

  @Override
  public ObjectValue withHiddenFields(ObjectValue object, WriteContext context) {
    String text = new RevisionDataText(dataOf(object), context).ofNewObject();
    return text.equals(GoValues.json(dataOf(object)))
        ? object
        : object.with(RawDataField.NAME, Value.of(text));
  }

  @Override
  public List<FieldError> validateUpdate(
      ObjectValue object, ObjectValue old, WriteContext context) {
    List<FieldError> errors = new ArrayList<>();
    ValidatedField revision = ValidatedField.root(object, errors);
    revision.field("revision").requireNotNegative();
    Optional<String> stored = storedText(old, context.key());
    String text =
        new RevisionDataText(dataOf(object), context)
            .ofUpdate(old, stored.orElseGet(dataOf(old)::toJson));
    if (!dataOf(object).equals(dataOf(old)) || !stored.orElse(text).equals(text)) {
      revision.field("data").reportInvalid("field is immutable", RawJson.compact(text));
    }
    return errors;
  }

  /// Returns empty if the text is lost, as for unsorted keys from an import or an earlier release.
  private Optional<String> storedText(ObjectValue old, ObjectKey key) {
    return lookups
        .unconverted()
        .apply(RESOURCE, key)
        .flatMap(stored -> stored.text(RawDataField.NAME))
        .or(() -> Optional.of(dataOf(old).toJson()).filter(GoValues.json(dataOf(old))::equals));
  }
}
