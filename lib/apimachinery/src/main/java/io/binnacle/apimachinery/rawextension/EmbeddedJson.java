package io.binnacle.apimachinery.rawextension;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// Follows the texts of an object's embedded JSON through one write, so that the object's
/// generation, field managers, immutable fields and resource version depend on them. Immutable.
public final class EmbeddedJson {
  /// The stored field with a list of texts for each path. It omits compact JSON with sorted keys,
  /// so most objects do not have it.
  public static final String STORED_FIELD = "rawJson";

  public static final EmbeddedJson NONE =
      new EmbeddedJson(List.of(), List.of(), ObjectValue.empty());

  private final List<RawExtensionTexts> allFields;

  /// The fields that the write may change.
  private final List<RawExtensionTexts> writtenFields;

  private final ObjectValue storedTexts;

  private EmbeddedJson(
      List<RawExtensionTexts> allFields,
      List<RawExtensionTexts> writtenFields,
      ObjectValue storedTexts) {
    this.allFields = allFields;
    this.writtenFields = writtenFields;
    this.storedTexts = storedTexts;
  }

  /// A request that writes either the status of an object, or its other fields.
  public record Request(WriteFormat format, Supplier<byte[]> body, boolean writesStatus) {}

  /// @param paths those of the kind's `RawExtension` fields, without indexes
  /// @param old the object before the write; empty for a new one
  /// @param stored reads that object with its [#STORED_FIELD]; called only if it has embedded JSON
  public static EmbeddedJson of(
      StructSchema schema,
      List<String> paths,
      Request request,
      ObjectValue old,
      Supplier<Optional<ObjectValue>> stored) {
    List<EmbeddedField> all = paths.stream().map(path -> EmbeddedField.of(schema, path)).toList();
    ObjectValue texts =
        all.stream().allMatch(field -> field.valuesIn(old).isEmpty())
            ? ObjectValue.empty()
            : stored
                .get()
                .flatMap(object -> object.object(STORED_FIELD))
                .orElse(ObjectValue.empty());
    List<RawExtensionTexts> fields = new ArrayList<>();
    try {
      for (EmbeddedField field : all) {
        List<String> storedTexts = texts.texts(field.path());
        WriteFormat format = request.format().forField(field, request.body());
        fields.add(RawExtensionTexts.of(field, format, request.body(), old, storedTexts));
      }
    } catch (MalformedException malformed) {
      // Decoding skips a protobuf field that a later one replaces.
      throw ApiErrors.badRequest(String.valueOf(malformed.getMessage()));
    }
    List<RawExtensionTexts> written =
        fields.stream()
            .filter(each -> each.field().isWithin("status") == request.writesStatus())
            .toList();
    return new EmbeddedJson(fields, written, texts);
  }

  /// Returns the submitted object with the order of keys and the numbers that upstream decodes.
  public ObjectValue decoded(ObjectValue submitted) {
    ObjectValue object = submitted;
    for (RawExtensionTexts texts : allFields) {
      object = texts.decoded(object);
    }
    return object;
  }

  /// Returns the texts after a webhook or a policy has patched the object's JSON.
  public EmbeddedJson afterAdmissionPatch() {
    return new EmbeddedJson(
        allFields,
        writtenFields.stream().map(RawExtensionTexts::afterAdmissionPatch).toList(),
        storedTexts);
  }

  /// Returns the new object for the field manager, which compares bytes only inside atomic lists.
  /// The result differs from `old` where only a text does.
  public ObjectValue forFieldManager(ObjectValue object, ObjectValue old) {
    return fold(
        object,
        (texts, marked) -> texts.field().isInAtomicList() ? texts.markAdded(marked, old) : marked);
  }

  /// Returns the old object for comparisons. The result differs from `object` where only a text
  /// does.
  public ObjectValue forComparison(ObjectValue old, ObjectValue object) {
    return fold(old, (texts, marked) -> texts.markRemoved(marked, object));
  }

  /// Returns errors that quote the object's embedded JSON with the client's escapes.
  public List<FieldError> withEscapes(List<FieldError> errors, ObjectValue object) {
    List<FieldError> result = new ArrayList<>(errors);
    for (RawExtensionTexts texts : writtenFields) {
      result.replaceAll(
          error ->
              texts.field().isWithin(error.path())
                  ? new FieldError(
                      error.type(), error.path(), texts.withEscapes(error.body(), object))
                  : error);
    }
    return result;
  }

  public boolean changesTexts(ObjectValue object) {
    return !textsToStore(object).equals(storedTexts);
  }

  /// Returns the object with its [#STORED_FIELD], if it needs one.
  public ObjectValue withTexts(ObjectValue object) {
    ObjectValue texts = textsToStore(object);
    return texts.isEmpty() ? object : object.with(STORED_FIELD, texts);
  }

  private ObjectValue textsToStore(ObjectValue object) {
    return fold(
        storedTexts,
        (texts, byPath) -> {
          List<Value> list = texts.textsToStore(object);
          String path = texts.field().path();
          return list.isEmpty() ? byPath.without(path) : byPath.with(path, new ListValue(list));
        });
  }

  private ObjectValue fold(
      ObjectValue start, BiFunction<RawExtensionTexts, ObjectValue, ObjectValue> step) {
    ObjectValue result = start;
    for (RawExtensionTexts texts : writtenFields) {
      result = step.apply(texts, result);
    }
    return result;
  }
}
