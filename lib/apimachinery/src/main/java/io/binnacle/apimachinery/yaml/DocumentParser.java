package io.binnacle.apimachinery.yaml;

import io.binnacle.apimachinery.yaml.YamlNode.Mapping;
import io.binnacle.apimachinery.yaml.YamlNode.Scalar;
import io.binnacle.apimachinery.yaml.YamlNode.Sequence;
import io.binnacle.apimachinery.yaml.YamlSyntaxException.Reason;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Builds the nodes of one document by recursive descent over its characters. Confined to one
/// thread.
///
/// An `indent` is the column of the enclosing block collection, or -1 if there is none.
final class DocumentParser {
  private static final Map<String, String> STANDARD_HANDLES =
      Map.of("", "", "!", "!", "!!", "tag:yaml.org,2002:");

  /// Every tag copies its prefix. Only the standard tags mean anything, and they are shorter.
  private static final int MAX_PREFIX_LENGTH = 32;

  private static final String NO_CONTENT = "did not find expected node content";
  private static final String NO_KEY = "did not find expected key";

  private final Cursor in;
  private final Lookahead ahead;
  private final int maxDepth;
  private final Map<String, String> directives = new HashMap<>();
  private final Map<String, YamlNode> anchored = new HashMap<>();
  private int depth;
  private int deepest;
  private boolean hasAliases;

  /// The anchor and the tag before a node, each empty if there is none.
  ///
  /// @param line the line where the node begins, properties included
  private record Properties(String anchor, String tag, int line) {
    static Properties none(int line) {
      return new Properties("", "", line);
    }

    boolean isEmpty() {
      return anchor.isEmpty() && tag.isEmpty();
    }
  }

  /// What precedes a node in a block.
  private enum After {
    /// `- `.
    DASH,
    /// `? `, or the `: ` that goes with it.
    EXPLICIT_INDICATOR,
    /// `key:`, `---` or nothing. A block collection must start its line.
    KEY
  }

  DocumentParser(DecodedText text, int maxDepth) {
    this.in = new Cursor(text);
    this.ahead = new Lookahead(in);
    this.maxDepth = maxDepth;
  }

  /// Parses the first document. It ends with its root node, even if no marker follows.
  Optional<YamlDocument> document() throws YamlSyntaxException {
    in.skipSpace(false);
    if (in.peek() == Cursor.END) {
      return Optional.empty();
    }
    while (in.atDirective()) {
      directive();
      in.skipSpace(false);
    }
    if (in.atDocumentMarker() && in.peek() == '-') {
      in.skip(3);
    } else if (!directives.isEmpty()) {
      ahead.rejectBlockIndicator();
      throw ahead.unexpected("directives must be followed by '---'", -1, false);
    } else if (in.atDocumentMarker()) {
      throw ahead.unexpected(NO_CONTENT, -1, false);
    }
    YamlNode root = blockNode(-1, After.KEY);
    in.skipSpace(false);
    ahead.requireWellFormed(-1, false);
    return Optional.of(new YamlDocument(root, deepest, hasAliases));
  }

  /// Throws unless only markers and comments follow the document.
  void requireEnd() throws YamlSyntaxException {
    while (in.atDocumentMarker()) {
      in.skip(3);
      in.skipSpace(false);
    }
    if (in.peek() != Cursor.END) {
      ahead.requireWellFormed(-1, false);
      throw new YamlSyntaxException(in.line() + 1, "unexpected content after the first document");
    }
  }

  private void directive() throws YamlSyntaxException {
    Names.Directive directive = Names.directive(in);
    String value = directive.value();
    String kept = value.substring(0, Math.min(value.length(), MAX_PREFIX_LENGTH));
    if (directives.put(directive.subject(), kept) != null) {
      throw new YamlSyntaxException(in.line(), "duplicate directive for " + directive.subject());
    }
    if (directive.subject().equals(Names.Directive.VERSION) && !value.equals("1.1")) {
      throw new YamlSyntaxException(in.line(), "only YAML 1.1 is supported, not " + value);
    }
  }

  /// Parses a node outside of brackets. It is empty if the next text is not indented enough.
  private YamlNode blockNode(int indent, After after) throws YamlSyntaxException {
    Properties properties = Properties.none(in.line());
    while (true) {
      in.skipSpace(false);
      int column = in.column();
      boolean mayNest = in.startsLine() || (after != After.KEY && properties.isEmpty());
      boolean isSequence = mayNest && in.atIndicator('-');
      boolean isBlockScalar = in.atAnyOf("|>");
      boolean mayAlign = isBlockScalar || (isSequence && after != After.DASH);
      if (column < (mayAlign ? indent : indent + 1) || in.atDocumentEnd()) {
        return scalar(properties, "", /* isPlain= */ true);
      }
      if (properties.isEmpty()) {
        properties = Properties.none(in.line());
      }
      if (isSequence) {
        return blockSequence(properties, column, /* alignsWithKeys= */ column == indent);
      }
      if (isBlockScalar) {
        return scalar(properties, BlockScalars.read(in, indent), /* isPlain= */ false);
      }
      if (mayNest && (in.atIndicator('?') || in.atIndicator(':') || ahead.atKey(indent))) {
        return blockMapping(properties, column);
      }
      if (!atProperty(properties)) {
        return content(properties, indent, false);
      }
      properties = withNextProperty(properties);
    }
  }

  private Sequence blockSequence(Properties properties, int column, boolean alignsWithKeys)
      throws YamlSyntaxException {
    Sequence sequence = enter(properties, new Sequence(properties.line()));
    do {
      sequence.add(nodeAfterIndicator(column, After.DASH));
    } while (atEntry('-', column));
    if (!alignsWithKeys && continues(column)) {
      throw ahead.notAnEntry("did not find expected '-' indicator", column);
    }
    depth--;
    return sequence;
  }

  private Mapping blockMapping(Properties properties, int column) throws YamlSyntaxException {
    Mapping mapping = enter(properties, new Mapping(properties.line()));
    if (in.atIndicator(':')) {
      throw new YamlSyntaxException(in.line(), NO_KEY);
    }
    blockMember(mapping, column);
    while (continues(column)) {
      boolean isAligned = in.column() == column && in.startsLine();
      if (!isAligned || !(in.atIndicator('?') || ahead.atKey(column))) {
        throw ahead.notAnEntry(NO_KEY, column);
      }
      blockMember(mapping, column);
    }
    depth--;
    return mapping;
  }

  private void blockMember(Mapping mapping, int column) throws YamlSyntaxException {
    if (in.atIndicator('?')) {
      YamlNode key = nodeAfterIndicator(column, After.EXPLICIT_INDICATOR);
      mapping.add(
          key,
          atEntry(':', column)
              ? nodeAfterIndicator(column, After.EXPLICIT_INDICATOR)
              : Scalar.empty(in.lineOfNext()));
      return;
    }
    YamlNode key = inlineNode(column, false);
    in.skipSpace(false);
    if (!in.atIndicator(':')) {
      throw new YamlSyntaxException(in.line(), NO_KEY);
    }
    in.skip(1);
    mapping.add(key, blockNode(column, After.KEY));
  }

  /// Moves to the next text, and returns whether it is inside the block collection at a column.
  private boolean continues(int column) throws YamlSyntaxException {
    in.skipSpace(false);
    return in.column() >= column && !in.atDocumentEnd();
  }

  private boolean atEntry(char indicator, int column) throws YamlSyntaxException {
    return continues(column)
        && in.column() == column
        && in.startsLine()
        && in.atIndicator(indicator);
  }

  private YamlNode nodeAfterIndicator(int column, After after) throws YamlSyntaxException {
    do {
      in.skip(1);
    } while (in.peek() == ' ');
    // The blanks here indent a collection that starts on this line.
    if (in.peek() == '\t') {
      throw in.malformed(Lookahead.NO_ELEMENT);
    }
    return blockNode(column, after);
  }

  /// Parses a key, or a node in brackets.
  private YamlNode inlineNode(int indent, boolean inFlow) throws YamlSyntaxException {
    Properties properties = Properties.none(in.line());
    while (atProperty(properties)) {
      properties = withNextProperty(properties);
      in.skipSpace(inFlow);
    }
    return content(properties, indent, inFlow);
  }

  /// Parses an alias, a collection in brackets, or a plain or quoted scalar.
  private YamlNode content(Properties properties, int indent, boolean inFlow)
      throws YamlSyntaxException {
    if (FlowScalars.atPlain(in, inFlow) && !in.atDocumentMarker()) {
      return scalar(properties, FlowScalars.plain(in, indent, inFlow), /* isPlain= */ true);
    }
    if (in.atAnyOf("'\"")) {
      return scalar(properties, FlowScalars.quoted(in), /* isPlain= */ false);
    }
    if (in.take('[')) {
      return flowEntries(enter(properties, new Sequence(properties.line())), ']', indent);
    }
    if (in.take('{')) {
      return flowEntries(enter(properties, new Mapping(properties.line())), '}', indent);
    }
    if (!properties.isEmpty()) {
      return scalar(properties, "", /* isPlain= */ true);
    }
    if (in.peek() != '*') {
      throw ahead.unexpected(NO_CONTENT, indent, inFlow);
    }
    String name = Names.anchor(in);
    YamlNode target = anchored.get(name);
    if (target == null) {
      throw new YamlSyntaxException(0, "unknown anchor '" + name + "' referenced");
    }
    hasAliases = true;
    return new YamlNode.Alias(name, target, properties.line());
  }

  private YamlNode flowEntries(YamlNode collection, char close, int indent)
      throws YamlSyntaxException {
    in.skipSpace(true);
    while (!in.take(close)) {
      flowEntry(collection, indent);
      in.skipSpace(true);
      if (in.peek() != close && !in.take(',')) {
        throw ahead.unexpected("did not find expected ',' or '" + close + "'", indent, true);
      }
      in.skipSpace(true);
    }
    depth--;
    return collection;
  }

  /// Parses a node or a pair. In a sequence, a pair is a mapping of its own; in a mapping, a single
  /// node is a key without a value.
  private void flowEntry(YamlNode collection, int indent) throws YamlSyntaxException {
    Cursor.Mark start = in.mark();
    boolean isExplicit = in.take('?');
    in.skipSpace(true);
    YamlNode first =
        isExplicit && in.atAnyOf(":,]}") ? Scalar.empty(in.line()) : inlineNode(indent, true);
    in.skipSpace(true);
    boolean hasColon = in.peek() == ':' && (isExplicit || in.isWithinKey(start));
    if (collection instanceof Mapping mapping) {
      mapping.add(first, flowValue(hasColon, indent));
    } else if (isExplicit || hasColon) {
      Mapping pair = enter(Properties.none(start.line()), new Mapping(start.line()));
      pair.add(first, flowValue(hasColon, indent));
      depth--;
      ((Sequence) collection).add(pair);
    } else {
      ((Sequence) collection).add(first);
    }
  }

  private YamlNode flowValue(boolean hasColon, int indent) throws YamlSyntaxException {
    if (hasColon) {
      in.skip(1);
      in.skipSpace(true);
    }
    return hasColon && !in.atAnyOf(",]}") ? inlineNode(indent, true) : Scalar.empty(in.line());
  }

  /// Returns whether an anchor or a tag is next, and the node has none yet.
  private boolean atProperty(Properties known) throws YamlSyntaxException {
    return in.peek() == '&' ? known.anchor().isEmpty() : in.peek() == '!' && known.tag().isEmpty();
  }

  private Properties withNextProperty(Properties known) throws YamlSyntaxException {
    if (in.peek() == '&') {
      return new Properties(Names.anchor(in), known.tag(), known.line());
    }
    Names.Tag tag = Names.tag(in);
    String prefix = directives.getOrDefault(tag.handle(), STANDARD_HANDLES.get(tag.handle()));
    if (prefix == null) {
      throw new YamlSyntaxException(in.line(), "no %TAG directive defines " + tag.handle());
    }
    return new Properties(known.anchor(), prefix + tag.suffix(), known.line());
  }

  private Scalar scalar(Properties properties, String text, boolean isPlain) {
    String tag = properties.tag();
    boolean isImplicit = tag.isEmpty() ? isPlain : tag.equals("!");
    return anchor(properties, new Scalar(tag, text, isImplicit, properties.line()));
  }

  /// Starts a collection. The caller decrements the depth at its end.
  private <T extends YamlNode> T enter(Properties properties, T collection)
      throws YamlSyntaxException {
    depth++;
    if (depth > maxDepth) {
      throw new YamlSyntaxException(Reason.TOO_DEEP, 0, "exceeded max depth of " + maxDepth);
    }
    deepest = Math.max(deepest, depth);
    return anchor(properties, collection);
  }

  private <T extends YamlNode> T anchor(Properties properties, T node) {
    if (!properties.anchor().isEmpty()) {
      anchored.put(properties.anchor(), node);
    }
    return node;
  }
}
