package io.binnacle.apimachinery.yaml;

import java.util.ArrayList;
import java.util.List;

/// A node of a YAML document. Compare nodes by identity, even those that are records: an anchored
/// node can be reached through several aliases.
public sealed interface YamlNode {
  /// A scalar.
  ///
  /// @param tag the tag with its handle resolved; empty if there is none
  /// @param text the content, without quotes and escapes
  /// @param implicit whether the content determines the type: the scalar is plain and has no tag,
  ///   or it has the tag `!`
  /// @param line the line, counted from 0
  record Scalar(String tag, String text, boolean implicit, int line) implements YamlNode {
    static Scalar empty(int line) {
      return new Scalar("", "", /* implicit= */ true, line);
    }
  }

  /// A sequence. Filled while it is parsed, since it can contain an alias of itself; not changed
  /// afterwards.
  final class Sequence implements YamlNode {
    private final List<YamlNode> items = new ArrayList<>();
    private final int line;

    Sequence(int line) {
      this.line = line;
    }

    void add(YamlNode item) {
      items.add(item);
    }

    public List<YamlNode> items() {
      return items;
    }

    @Override
    public int line() {
      return line;
    }
  }

  /// A mapping. Like a [Sequence], it is filled while it is parsed and not changed afterwards.
  final class Mapping implements YamlNode {
    private final List<Member> members = new ArrayList<>();
    private final int line;

    Mapping(int line) {
      this.line = line;
    }

    void add(YamlNode key, YamlNode value) {
      members.add(new Member(key, value));
    }

    public List<Member> members() {
      return members;
    }

    @Override
    public int line() {
      return line;
    }
  }

  /// A key and its value.
  record Member(YamlNode key, YamlNode value) {}

  /// A reference to an anchored node, such as `*name`.
  ///
  /// @param anchor the name of the anchor
  /// @param target the anchored node
  record Alias(String anchor, YamlNode target, int line) implements YamlNode {}

  /// Returns the line where the node begins, counted from 0.
  int line();
}
