package io.binnacle.servertests.amplification;

import io.binnacle.apimachinery.schema.AnySchema;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A field at one place in a kind. The path to it leads through the first item of each list or map.
record Site(Optional<Site> parent, StructSchema owner, Field field) {
  private static final Set<ScalarType> WITHOUT_TEXT =
      Set.of(ScalarType.BOOLEAN, ScalarType.INT32, ScalarType.INT64, ScalarType.DOUBLE);

  static List<Site> fieldsOf(Optional<Site> parent, StructSchema struct) {
    return struct.fields().stream().map(field -> new Site(parent, struct, field)).toList();
  }

  /// Returns the type of the field, or of its items.
  private Schema element() {
    return switch (field.schema()) {
      case ListSchema list -> list.element();
      case MapSchema map -> map.value();
      default -> field.schema();
    };
  }

  /// Returns the fields within this one; none where a type contains itself.
  List<Site> children() {
    return element() instanceof StructSchema struct && !isWithin(struct)
        ? fieldsOf(Optional.of(this), struct)
        : List.of();
  }

  private boolean isWithin(StructSchema struct) {
    return owner.equals(struct) || parent.filter(site -> site.isWithin(struct)).isPresent();
  }

  boolean isList() {
    return field.schema() instanceof ListSchema;
  }

  boolean isMap() {
    return field.schema() instanceof MapSchema || field.schema() instanceof AnySchema;
  }

  boolean isCollection() {
    return isList() || isMap();
  }

  /// Whether other parts of the object can refer to the items of this list.
  boolean hasNamedItems() {
    return isList() && element() instanceof StructSchema item && item.field("name").isPresent();
  }

  /// Whether the field, its items or its values can be strings in JSON.
  boolean hasText() {
    return element() instanceof ScalarSchema scalar && !WITHOUT_TEXT.contains(scalar.type());
  }

  boolean isFreeText() {
    return field.schema().equals(new ScalarSchema(ScalarType.STRING))
        && Examples.enumValues(owner, field).isEmpty();
  }

  Value example() {
    return Examples.of(owner, field);
  }

  /// Changes the field. Examples replace it and the fields on its path if they are missing.
  ObjectValue edit(ObjectValue root, UnaryOperator<Value> change) {
    return parent.isEmpty()
        ? editMember(root, change)
        : parent.get().editElement(root, struct -> editMember((ObjectValue) struct, change));
  }

  /// Like [#edit], but changes the first item of a list or map.
  ObjectValue editElement(ObjectValue root, UnaryOperator<Value> change) {
    return edit(
        root,
        value ->
            switch (value) {
              case ListValue list ->
                  new ListValue(
                      Stream.concat(Stream.of(change.apply(list.get(0))), list.stream().skip(1))
                          .toList());
              case ObjectValue map when isMap() ->
                  map.with(map.nameAt(0), change.apply(map.valueAt(0)));
              default -> change.apply(value);
            });
  }

  private ObjectValue editMember(ObjectValue struct, UnaryOperator<Value> change) {
    return struct.with(
        field.name(), change.apply(struct.get(field.name()).orElseGet(this::example)));
  }

  @Override
  public String toString() {
    return parent.map(site -> site + ".").orElse("") + field.name();
  }
}
