package io.binnacle.kernel.resource;

import io.binnacle.spi.model.GroupVersionResource;

/// A resource in all its versions. Ordered by group, and then by name.
public record GroupResource(String group, String resource) implements Comparable<GroupResource> {
  public static GroupResource of(GroupVersionResource address) {
    return new GroupResource(address.group(), address.resource());
  }

  /// Parses a name such as `pods` or `deployments.apps`.
  public static GroupResource parse(String qualifiedResource) {
    int dot = qualifiedResource.indexOf('.');
    return dot < 0
        ? new GroupResource("", qualifiedResource)
        : new GroupResource(
            qualifiedResource.substring(dot + 1), qualifiedResource.substring(0, dot));
  }

  /// Returns a key that comes before all resources of a group.
  public static GroupResource startOf(String group) {
    return new GroupResource(group, "");
  }

  /// Returns a key that comes after all resources of a group, and before those of other groups.
  public static GroupResource endOf(String group) {
    return startOf(group + '\0');
  }

  @Override
  public int compareTo(GroupResource other) {
    int order = group.compareTo(other.group);
    return order != 0 ? order : resource.compareTo(other.resource);
  }
}
