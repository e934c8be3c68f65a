package io.binnacle.kernel.catalog;

import io.binnacle.apimachinery.apply.BuiltInShapes;
import io.binnacle.apimachinery.apply.FieldManager;
import io.binnacle.apimachinery.apply.ResetFields;
import io.binnacle.apimachinery.apply.VersionConverter;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.ObjectNormalizer;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// The [FieldManager] of a resource and those of its subresources, each created on first use.
/// Thread-safe.
public final class FieldManagers {
  /// The types of the built-in kinds, which all resources share.
  public static final BuiltInShapes BUILT_IN_TYPES = new BuiltInShapes();

  private final VersionConverter versions;
  private final GroupVersionKind kind;
  private final ObjectValue zero;
  private final Function<String, ResetFields> resetFields;
  private final Map<String, FieldManager> bySubresource = new ConcurrentHashMap<>();

  /// @param versions converts between the served versions of the kind
  /// @param zero an object of the kind as Go writes it when no field is set
  /// @param resetFields returns the fields that requests to a subresource, or to the resource
  ///   itself if its name is empty, cannot change
  public FieldManagers(
      VersionConverter versions,
      GroupVersionKind kind,
      ObjectValue zero,
      Function<String, ResetFields> resetFields) {
    this.versions = versions;
    this.kind = kind;
    this.zero = zero;
    this.resetFields = resetFields;
  }

  /// Returns the [FieldManager] for requests that write the object itself.
  ///
  /// @param subresource the subresource in the path; may be empty
  public FieldManager of(String subresource) {
    return bySubresource.computeIfAbsent(
        subresource, name -> new FieldManager(versions, kind, name, resetFields.apply(name), zero));
  }

  /// Returns the [FieldManager] for requests to a subresource that has a type of its own, such as
  /// Scale.
  public FieldManager of(String subresource, GroupVersionKind type, StructSchema schema) {
    return bySubresource.computeIfAbsent(
        subresource,
        name ->
            new FieldManager(
                new SingleVersionConverter(type.apiVersion(), BUILT_IN_TYPES.of(schema)),
                type,
                name,
                resetFields.apply(name),
                zero(type, schema)));
  }

  /// Returns an object of a built-in type as Go writes it when no field is set.
  public static ObjectValue zero(GroupVersionKind type, StructSchema schema) {
    ObjectValue typed =
        ObjectValue.builder()
            .put("kind", Value.of(type.kind()))
            .put("apiVersion", Value.of(type.apiVersion()))
            .build();
    try {
      return ObjectNormalizer.normalize(typed, schema).object();
    } catch (IllTypedException impossible) {
      throw ApiErrors.internal(String.valueOf(impossible.getMessage()), impossible);
    }
  }
}
