package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Overlays a configuration on an object. Values with parts are merged part by part, and others are
/// replaced. Nothing is removed, and what does not change stays the same instance.
final class Merge {
  private Merge() {}

  /// @param configuration an object that passed [ShapeCheck]
  static ObjectValue of(TypedObject live, ObjectValue configuration)
      throws SchemaMismatchException {
    return (ObjectValue) merge(live.object(), Part.root(live.shape(), configuration));
  }

  private static Value merge(Value liveValue, Part applied) throws SchemaMismatchException {
    // If the JSON type of a value changes, the applied type counts.
    Part live = applied.with(liveValue);
    if (!applied.hasParts()) {
      return live.hasParts() || liveValue.equals(applied.value()) ? liveValue : applied.value();
    }
    if (!live.hasParts()) {
      return applied.value();
    }
    if (!(liveValue instanceof ListValue)) {
      return live.assemble(mergeMembers(live, applied));
    }
    // Most lists are applied again as they are, and then need no index.
    return liveValue.equals(applied.value()) ? liveValue : live.assemble(mergeItems(live, applied));
  }

  /// New members go to the end.
  private static List<Part> mergeMembers(Part live, Part applied) throws SchemaMismatchException {
    List<Part> members = new ArrayList<>();
    for (Part old : live.parts()) {
      Part sent = applied.find(old.step());
      members.add(sent == null ? old : old.with(merge(old.value(), sent)));
    }
    for (Part sent : applied.parts()) {
      if (live.find(sent.step()) == null) {
        members.add(sent);
      }
    }
    return members;
  }

  /// The applied items come in their own order, and so do the items that only the live list has.
  /// The applied items that both lists have interleave the two: each takes the place of its live
  /// twin, along with the new items before it, unless that place has been passed.
  private static List<Part> mergeItems(Part live, Part applied) throws SchemaMismatchException {
    Deque<Part> waiting = new ArrayDeque<>();
    Deque<Step> shared = new ArrayDeque<>();
    for (Part sent : applied.parts()) {
      Part old = live.find(sent.step());
      if (old != null) {
        shared.add(sent.step());
      }
      // Live items that share a step have no parts, so they are all replaced.
      waiting.add(old == null ? sent : old.with(merge(old.value(), sent)));
    }
    List<Part> items = new ArrayList<>();
    for (Part old : live.parts()) {
      if (applied.find(old.step()) == null) {
        items.add(old);
      } else if (!shared.isEmpty() && shared.element().compareTo(old.step()) == 0) {
        shared.remove();
        do {
          items.add(waiting.remove());
        } while (items.getLast().step().compareTo(old.step()) != 0);
      } else if (shared.isEmpty() && !waiting.isEmpty()) {
        // A duplicate of an item that is placed already leaves its place to a new item.
        items.add(waiting.remove());
      }
    }
    items.addAll(waiting);
    return items;
  }
}
