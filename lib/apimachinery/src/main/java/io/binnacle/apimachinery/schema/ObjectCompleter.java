package io.binnacle.apimachinery.schema;

import io.binnacle.spi.value.ObjectValue;

/// The passes that turn a document into an object of one kind as it is stored.
///
/// A method with a parameter `known` has the same result as the one without it, but may skip the
/// subtrees that the object shares with `known`: an object that the method leaves unchanged, or an
/// empty one.
///
/// Immutable and thread-safe.
public interface ObjectCompleter {
  /// Decodes an object that a client sent, or that a patch made: fields that the schema does not
  /// have are dropped and reported.
  ///
  /// @throws IllTypedException if upstream's decoder refuses a value
  NormalizedObject decode(ObjectValue document) throws IllTypedException;

  default NormalizedObject decode(ObjectValue document, ObjectValue known)
      throws IllTypedException {
    return decode(document);
  }

  /// Like [#decode(ObjectValue)], for the result of server-side apply or of an admission plugin: a
  /// custom resource keeps its nulls and unknown fields until it is stored.
  default NormalizedObject decodeWithoutPruning(ObjectValue document) throws IllTypedException {
    return decode(document);
  }

  default NormalizedObject decodeWithoutPruning(ObjectValue document, ObjectValue known)
      throws IllTypedException {
    return decodeWithoutPruning(document);
  }

  /// Normalizes an object in which the server has set values. Idempotent.
  ObjectValue normalize(ObjectValue object);

  default ObjectValue normalize(ObjectValue object, ObjectValue known) {
    return normalize(object);
  }

  /// Returns the empty lists and maps of a document that decoding drops.
  ///
  /// @param decoded the result of decoding the document; may be empty
  OmittedEmptyFields omittedEmptyFields(ObjectValue document, ObjectValue decoded);

  /// Returns the object with its defaults. Idempotent.
  ObjectValue withDefaults(ObjectValue object);

  default ObjectValue withDefaults(ObjectValue object, ObjectValue known) {
    return withDefaults(object);
  }

  /// Returns the object as it would come back from upstream's store, whose encoding drops some
  /// empty values.
  ObjectValue afterStorage(ObjectValue object);

  default ObjectValue afterStorage(ObjectValue object, ObjectValue known) {
    return afterStorage(object);
  }

  /// Returns whether decoding, normalizing, defaults and the round trip through the store leave an
  /// object unchanged. If this is always false, each write processes its whole object.
  ///
  /// @param known a complete object; may be empty
  default boolean isComplete(ObjectValue object, ObjectValue known) {
    return false;
  }
}
