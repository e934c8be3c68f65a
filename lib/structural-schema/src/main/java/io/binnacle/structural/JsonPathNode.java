package io.binnacle.structural;

import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.OptionalInt;

/// A part of a JSONPath template, like the `Node` of client-go's package `jsonpath`.
sealed interface JsonPathNode {

  /// The parts within braces, which are applied one after the other.
  record Sequence(List<JsonPathNode> nodes) implements JsonPathNode {}

  /// A text, number or boolean, which is its own result.
  record Literal(Value value) implements JsonPathNode {}

  /// `.name`.
  record Member(String name) implements JsonPathNode {}

  /// `.*`.
  record Wildcard() implements JsonPathNode {}

  /// `..`.
  record Descendants() implements JsonPathNode {}

  /// `[start:end:step]`, or `[index]`.
  ///
  /// @param single whether only the item at `start` is meant
  record Slice(int start, OptionalInt end, OptionalInt step, boolean single)
      implements JsonPathNode {}

  /// `[a,b]`.
  record Union(List<Sequence> parts) implements JsonPathNode {}

  /// `[?(left operator right)]`; the operator is empty in `[?(left)]`, which asks whether there is
  /// a result.
  record Filter(Sequence left, String operator, Sequence right) implements JsonPathNode {}

  /// `range` or `end`: the parts between them are applied to each result of the part after `range`.
  record Keyword(String word) implements JsonPathNode {}
}
