package io.binnacle.kernel.strategy;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.OmittedEmptyFields;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Defines how the objects of a kind are created, updated and deleted: upstream's
/// `RESTCreateStrategy`, `RESTUpdateStrategy` and `RESTDeleteStrategy`. The default methods suit
/// most kinds. Thread-safe.
///
/// A write calls, in this order: [#normalize], [#prepareForCreate] or [#prepareForUpdate] (or
/// [#prepareForStatus] for `/status`), [#allocate], [#validate] or [#validateUpdate], [#warnings].
public interface Strategy {

  /// The settings of the kind, which the default methods follow.
  KindTraits traits();

  /// Returns why upstream could not convert the object to its internal version; empty if it could.
  default Optional<String> conversionError(ObjectValue object) {
    return Optional.empty();
  }

  /// Sets the defaults that depend on the time of the request, alongside the other defaults.
  default ObjectValue withTimeDefaults(ObjectValue object, Instant now) {
    return object;
  }

  /// Normalizes a submitted object whose defaults are set, as upstream's conversion to the internal
  /// version does: a field that can be written in two forms gets one form. The client's field
  /// manager owns the result. Called again after each admission plugin that changes the object.
  default ObjectValue normalize(ObjectValue object) {
    return object;
  }

  /// Returns the object that an admission plugin has changed, before [#normalize]. Upstream
  /// converts it into the earlier internal object, which keeps the values that the conversion does
  /// not set.
  ///
  /// @param warnings receives warnings where upstream's result would be invalid
  default ObjectValue afterMutation(
      ObjectValue mutated, ObjectValue before, Consumer<String> warnings) {
    return mutated;
  }

  /// Takes back the defaults that upstream sets only when it decodes an object, and not for the
  /// changes of an admission plugin.
  ///
  /// @param defaulted `admitted` with all defaults
  default ObjectValue withoutLateDefaults(ObjectValue defaulted, ObjectValue admitted) {
    return defaulted;
  }

  /// Returns a prepared object as validating admission sees it.
  ///
  /// @param emptyFields the empty fields of a new object; none for an update
  default ObjectValue forValidatingAdmission(ObjectValue object, OmittedEmptyFields emptyFields) {
    return object;
  }

  /// Prepares a new object: drops the status and sets the first generation.
  default ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    return traits().beginGeneration(traits().dropStatus(object));
  }

  /// Returns whether upstream creates such an object without a default that it sets on reading. It
  /// then stores the first update even if that changes nothing.
  default boolean lacksDefaultWhenCreated(ObjectValue object) {
    return false;
  }

  /// Prepares an update: restores the fields that it may not change, and raises the generation when
  /// the specification changed.
  default ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    return traits().raiseGeneration(traits().keepStatus(object, old), old);
  }

  /// Prepares an update through `/status`: restores everything except the status and the metadata
  /// that may change with it.
  default ObjectValue prepareForStatus(ObjectValue object, ObjectValue old, WriteContext context) {
    return traits().keepAllButStatus(object, old);
  }

  /// Returns the strategy for updates through a subresource other than `status` and `scale`; empty
  /// if the kind has no such subresource that can be updated.
  default Optional<UpdateStrategy> updateThrough(String subresource) {
    return Optional.empty();
  }

  /// Chooses values that only one object at a time can have, such as IP addresses. Called again
  /// when the commit fails because another object got one of them first.
  ///
  /// @param old the stored object; empty on creation
  default ObjectValue allocate(
      ObjectValue object, Optional<ObjectValue> old, WriteContext context) {
    return object;
  }

  /// Validates a new object, beyond its metadata and the kind's rules.
  default List<FieldError> validate(ObjectValue object, WriteContext context) {
    return List.of();
  }

  /// Validates an update, beyond its metadata and the kind's rules; by default like a new object.
  default List<FieldError> validateUpdate(
      ObjectValue object, ObjectValue old, WriteContext context) {
    return validate(object, context);
  }

  /// Validates an update through `/status`, beyond its metadata and the kind's rules.
  default List<FieldError> validateStatus(
      ObjectValue object, ObjectValue old, WriteContext context) {
    return List.of();
  }

  /// Warnings for the client that writes the object.
  default List<String> warnings(ObjectValue object, WriteContext context) {
    return List.of();
  }

  /// Warnings for the client that deletes the object.
  ///
  /// @param propagationGiven whether the client gave a propagation policy
  default List<String> deletionWarnings(boolean propagationGiven) {
    return List.of();
  }

  /// The object as Tables and PartialObjectMetadata show it: without metadata that only one API
  /// version has.
  default ObjectValue withoutVersionSpecificMetadata(ObjectValue object) {
    return object;
  }

  /// The grace period of a deletion: empty when the kind has no graceful deletion, 0 to delete at
  /// once.
  ///
  /// @param requested the grace period in the request
  default OptionalLong gracePeriod(ObjectValue object, OptionalLong requested) {
    return OptionalLong.empty();
  }

  /// Returns the value for a field selector that does not simply name a field of the object.
  default Optional<String> selectableField(ObjectValue object, String field) {
    return Optional.empty();
  }
}
