package io.binnacle.apis.core.podspec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the paths that contain each other. Its memory does not depend on the number of segments in
/// a path. Confined to one thread.
final class PathOverlaps {
  /// The keys of both maps end with a slash, so a path contains those that start with it.
  private final Map<String, Node> nodes = new HashMap<>();

  private final NavigableMap<String, Node> added = new TreeMap<>();

  private static final class Node {
    private final String key;
    private final List<Integer> indexes = new ArrayList<>();

    /// The longest other path that contains this one.
    private final @Nullable Node parent;

    Node(String key, @Nullable Node parent) {
      this.key = key;
      this.parent = parent;
    }
  }

  /// @param paths all that will be added, without final slashes
  PathOverlaps(List<String> paths) {
    Node last = null;
    for (String key : paths.stream().map(path -> path + "/").sorted().distinct().toList()) {
      while (last != null && !key.startsWith(last.key)) {
        last = last.parent;
      }
      last = new Node(key, last);
      nodes.put(key, last);
    }
  }

  /// Returns the sorted indexes of the paths added before that contain this one, or that it
  /// contains.
  List<Integer> add(String path, int index) {
    List<Integer> others = new ArrayList<>();
    if (path.isEmpty()) {
      return others;
    }
    Node node = Objects.requireNonNull(nodes.get(path + "/"));
    for (Node outer = node.parent; outer != null; outer = outer.parent) {
      others.addAll(outer.indexes);
    }
    // '0' is the character after '/'.
    added.subMap(node.key, path + "0").values().forEach(inner -> others.addAll(inner.indexes));
    node.indexes.add(index);
    added.put(node.key, node);
    Collections.sort(others);
    return others;
  }
}
