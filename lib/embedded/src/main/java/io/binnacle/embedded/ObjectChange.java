package io.binnacle.embedded;

import java.io.Serializable;
import java.time.Instant;

/// A change of an object.
///
/// @param verb `create`, `update`, `patch`, `apply` or `delete`
/// @param user the name of the user who made it; controllers have names of their own
/// @param fieldManager the field manager, or the user agent's name where none was given
/// @param object the object after the change as JSON; before it, for a deletion
public record ObjectChange(
    String resourceVersion,
    Instant time,
    String verb,
    String user,
    String fieldManager,
    String object)
    implements Serializable {}
