package io.binnacle.dashboard.lists;

import io.binnacle.dashboard.lists.ListColumn.Role;
import io.binnacle.kernel.resource.ResourceDefinition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// How the list of a resource differs from kubectl's table. Columns are given by their IDs.
///
/// @param roles the columns with a special role, which are searched as well as the name
/// @param wide the further columns that are shown only on request
/// @param timeColumn the default order, if the list is a log
record ListStyle(Map<String, Role> roles, Set<String> wide, Optional<String> timeColumn) {
  private static final ListStyle PLAIN = new ListStyle(Map.of(), Set.of(), Optional.empty());

  /// The state shows an Event's type, and its message needs the room.
  private static final ListStyle EVENTS =
      new ListStyle(
          Map.of("reason", Role.STATE, "object", Role.SUBJECT, "message", Role.MESSAGE),
          Set.of("type"),
          Optional.of("last-seen"));

  static ListStyle of(ResourceDefinition resource) {
    // Events of both API groups have this path.
    return resource.storagePath().equals("events") ? EVENTS : PLAIN;
  }

  Optional<String> columnWith(Role role) {
    return roles.keySet().stream().filter(id -> roles.get(id) == role).findFirst();
  }
}
