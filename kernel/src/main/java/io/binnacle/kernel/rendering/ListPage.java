package io.binnacle.kernel.rendering;

import io.binnacle.kernel.registry.ObjectVersion;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A page of a list.
///
/// @param revision the revision at which the objects are listed
/// @param objects the objects
/// @param continueToken the `continue` token; empty for the last page
/// @param remaining the number of objects on further pages, if known
/// @param examined the number of objects that the selectors were applied to
/// @param shard the shard to which the list is limited
public record ListPage(
    long revision,
    List<ObjectVersion> objects,
    String continueToken,
    OptionalLong remaining,
    int examined,
    Optional<String> shard) {}
