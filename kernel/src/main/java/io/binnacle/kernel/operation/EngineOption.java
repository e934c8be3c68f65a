package io.binnacle.kernel.operation;

/// A deviation from the default behavior of the generic operations, for all resources of a server.
public enum EngineOption {
  /// The syntax of a patch is checked before the object is read.
  CHECKS_PATCH_SYNTAX_FIRST,

  /// An update that creates an object drops the client's deletion metadata, as a POST does.
  CREATES_WITHOUT_DELETION,

  /// An update whose field managers cannot be computed keeps the stored ones.
  KEEPS_MANAGERS_AFTER_FAILURE,

  /// A malformed body of a deletion is an internal error instead of a bad request.
  FAILS_ON_MALFORMED_DELETE_OPTIONS,

  /// A deletion ignores [DeleteOptions#IGNORE_READ_ERROR].
  IGNORES_UNSAFE_DELETION,

  /// An unsafe deletion can be a dry run, and fails with 404 or 409 instead of 422.
  DRY_RUNS_UNSAFE_DELETION,

  /// The error of a list names all its unreadable objects, not only the first.
  LISTS_UNREADABLE_OBJECTS,
  /// The response to a write that leaves no object has the `resourceVersion` of that write.
  REPORTS_WRITTEN_VERSION,
  /// A GET with a malformed `resourceVersion` is invalid instead of an internal error.
  VALIDATES_GET_VERSION,
  /// The error for a failed precondition has the object's key without the root of all keys.
  SHOWS_RELATIVE_KEYS,
  /// The response for an unknown path is a Status instead of plain text.
  REPORTS_UNKNOWN_PATHS_AS_STATUS,
  /// The keys of `managedFields` have no escapes for HTML.
  WRITES_PLAIN_FIELD_KEYS,
  /// A strategic merge patch reformats only the embedded JSON in the top-level fields that it
  /// names.
  PATCHES_ONLY_NAMED_FIELDS,
  /// Lists, watches and deletions of collections apply `shardSelector`.
  SELECTS_SHARDS
}
