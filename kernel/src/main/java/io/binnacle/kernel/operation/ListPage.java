package io.binnacle.kernel.operation;

import io.binnacle.kernel.registry.ObjectVersion;
import java.util.List;
import java.util.OptionalLong;

/// A page of a list.
///
/// @param revision the revision at which the objects are listed
/// @param objects the objects
/// @param continueToken the `continue` token; empty for the last page
/// @param remaining the number of objects on further pages, if known
/// @param examined the number of objects that the selectors were applied to
record ListPage(
    long revision,
    List<ObjectVersion> objects,
    String continueToken,
    OptionalLong remaining,
    int examined) {}
