package io.binnacle.apis.apps;

import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.KindTraits;

/// The strategy for ControllerRevisions. Upstream compares their immutable `data` byte by byte, and
/// sorts its keys whenever it converts YAML or merges a strategic merge patch.
record ControllerRevisionStrategy(KindTraits traits) implements Strategy {

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    // Replacing a member by an equal one would keep its order.
    return context.contentType().contains("yaml") && object.has("data")
        ? object.without("data").with("data", sortedData(object))
        : object;
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    boolean sortsKeys =
        context.contentType().contains("strategic-merge-patch")
            || (context.contentType().contains("apply-patch") && !object.equals(old));
    if (sortsKeys && !JsonWriter.text(sortedData(old)).equals(JsonWriter.text(data(old)))) {
      context
          .warnings()
          .accept(
              "Kubernetes would reject this request: this type of patch sorts the keys of data,"
                  + " which is immutable; use a merge patch, or create data with sorted keys");
    }
    return object;
  }

  private static Value data(ObjectValue revision) {
    return revision.get("data").orElse(NullValue.NULL);
  }

  private static Value sortedData(ObjectValue revision) {
    return GoValues.withSortedNames(data(revision));
  }
}
