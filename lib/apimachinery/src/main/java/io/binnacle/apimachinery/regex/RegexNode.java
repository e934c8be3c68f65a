package io.binnacle.apimachinery.regex;

import java.util.List;

/// A node of a parsed pattern, with the measurements that Go's limits apply to. They are computed
/// from the children, so checking a limit never walks the tree.
///
/// @param size the number of instructions, counted as Go counts them
/// @param height the nesting depth, without the levels that Go's parser may merge
/// @param repeats the largest product of nested repeat counts
/// @param nullable whether the expression can match the empty string
record RegexNode(Shape shape, long size, int height, int repeats, boolean nullable) {
  static final int UNBOUNDED = -1;

  sealed interface Shape {}

  record Leaf(Opcode op, int operand) implements Shape {}

  record Capture(RegexNode body) implements Shape {}

  record Sequence(List<RegexNode> items) implements Shape {}

  record Alternation(List<RegexNode> items) implements Shape {}

  record Repeat(RegexNode body, int min, int max, boolean greedy) implements Shape {}

  static RegexNode leaf(Opcode op, int operand) {
    return new RegexNode(new Leaf(op, operand), 1, 1, 1, !op.consumes());
  }

  static RegexNode sequence(List<RegexNode> items) {
    return switch (items.size()) {
      case 0 -> leaf(Opcode.EMPTY, 0);
      case 1 -> items.getFirst();
      default ->
          combine(
              new Sequence(List.copyOf(items)),
              items,
              0,
              items.stream().allMatch(RegexNode::nullable));
    };
  }

  static RegexNode alternation(List<RegexNode> items) {
    return items.size() == 1
        ? items.getFirst()
        : combine(
            new Alternation(List.copyOf(items)),
            items,
            items.size() - 1,
            items.stream().anyMatch(RegexNode::nullable));
  }

  private static RegexNode combine(
      Shape shape, List<RegexNode> items, int splits, boolean nullable) {
    long size = splits;
    int height = 1;
    int repeats = 1;
    for (RegexNode item : items) {
      boolean mayMerge = item.shape instanceof Leaf || item.shape.getClass() == shape.getClass();
      size += item.size;
      height = Math.max(height, mayMerge ? item.height : item.height + 1);
      repeats = Math.max(repeats, item.repeats);
    }
    return new RegexNode(shape, size, height, repeats, nullable);
  }

  RegexNode captured() {
    return new RegexNode(new Capture(this), size + 2, height + 1, repeats, nullable);
  }

  RegexNode repeated(int min, int max, boolean greedy) {
    if (max == 0) {
      return new RegexNode(new Leaf(Opcode.EMPTY, 0), 1, height + 1, 1, true);
    }
    if (min == 1 && max == 1) {
      return new RegexNode(shape, size, height + 1, repeats, nullable);
    }
    int copies = Math.max(1, Math.max(min, max));
    int splits = max != UNBOUNDED ? max - min : min == 0 ? 2 : 1;
    return new RegexNode(
        new Repeat(this, min, max, greedy),
        copies * size + splits,
        height + 1,
        copies * repeats,
        nullable || min == 0);
  }
}
