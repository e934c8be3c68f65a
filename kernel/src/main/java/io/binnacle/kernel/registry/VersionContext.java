package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.codec.JsonNameCache;
import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.memory.ParsedObjectCache;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the [ObjectVersion]s of one resource have in common. Each has one reference to all of it,
/// which keeps them small. Thread-safe.
final class VersionContext {
  private static final BoundedCache<List<String>, PartialJsonReader> READERS =
      BoundedCache.whileReferenced();

  private final DerivedFormsCache formsCache;
  private final StorageConversion conversionOnRead;

  /// See [StorageTraits#indexedFields].
  private final List<String> fields;

  private final List<String[]> paths;
  private final PartialJsonReader selectorReader;

  VersionContext(StorageTraits traits, DerivedFormsCache cache, StorageConversion onRead) {
    this.formsCache = cache;
    this.conversionOnRead = onRead;
    this.fields = traits.indexedFields();
    this.paths = fields.stream().map(field -> field.split("\\.", -1)).toList();
    Stream<String> selected = Stream.concat(Stream.of("metadata.labels"), fields.stream());
    this.selectorReader =
        READERS.getWithoutWaiting(
            fields, () -> PartialJsonReader.only(selected.toArray(String[]::new)));
  }

  DerivedFormsCache formsCache() {
    return formsCache;
  }

  boolean convertsOnRead() {
    return !(conversionOnRead instanceof StorageConversion.None);
  }

  ObjectValue toServed(ObjectValue stored) {
    return conversionOnRead.toServed(stored);
  }

  /// Parses only the labels and the indexed fields of an object.
  ObjectValue readSelectorFields(byte[] json, ParsedObjectCache shared) {
    return shared.derive(fields, () -> selectorReader.read(json));
  }

  /// Returns the position of a field among the indexed ones; -1 for any other field.
  int positionOf(String field) {
    return fields.indexOf(field);
  }

  /// Returns the text of an indexed field, which objects share, and `""` if it is missing; null if
  /// it is not a text, or if no field has this position.
  @Nullable String textAt(int position, ObjectValue object) {
    if (position >= paths.size()) {
      return null;
    }
    Optional<Value> value = object.at(paths.get(position));
    if (value.isEmpty()) {
      return "";
    }
    return value.get() instanceof TextValue(String text) ? JsonNameCache.intern(text) : null;
  }
}
