package io.binnacle.encryption;

import java.util.List;

/// A resource in an `EncryptionConfiguration`, or all of a group.
///
/// @param resource the plural name, or `*`
/// @param group the group; empty for the core group, `*` for all groups
record ResourceName(String resource, String group) {
  static final ResourceName ALL = new ResourceName("*", "*");

  /// Reads a name such as `secrets`, `deployments.apps` or `*.`.
  static ResourceName parse(String text) {
    int dot = text.indexOf('.');
    return dot < 0
        ? new ResourceName(text, "")
        : new ResourceName(text.substring(0, dot), text.substring(dot + 1));
  }

  boolean isWholeGroup() {
    return resource.equals("*");
  }

  /// All resources of the same group.
  ResourceName wholeGroup() {
    return new ResourceName("*", group);
  }

  /// The names under which a rule applies to this resource, in the order of their precedence.
  List<ResourceName> rules() {
    return List.of(this, wholeGroup(), ALL);
  }

  @Override
  public String toString() {
    return group.isEmpty() && !isWholeGroup() ? resource : resource + "." + group;
  }
}
