package io.binnacle.apimachinery.yaml;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Builds YAML nodes from tokens. Open collections are kept in a list instead of the call stack, so
/// documents can be deeper than a thread's stack allows.
///
/// An instance parses one text, in one thread.
final class Parser {
  private static final Set<Token.Kind> END_OF_CONTENT =
      EnumSet.of(
          Token.Kind.VERSION_DIRECTIVE,
          Token.Kind.TAG_DIRECTIVE,
          Token.Kind.DOCUMENT_START,
          Token.Kind.DOCUMENT_END,
          Token.Kind.STREAM_END);
  private static final Set<Token.Kind> END_OF_BLOCK_MEMBER =
      EnumSet.of(Token.Kind.KEY, Token.Kind.VALUE, Token.Kind.BLOCK_END);
  private static final Set<Token.Kind> END_OF_BLOCK_ITEM =
      EnumSet.of(Token.Kind.BLOCK_ENTRY, Token.Kind.BLOCK_END);
  private static final Set<Token.Kind> END_OF_INDENTLESS_ITEM =
      EnumSet.of(Token.Kind.BLOCK_ENTRY, Token.Kind.KEY, Token.Kind.VALUE, Token.Kind.BLOCK_END);
  private static final Set<Token.Kind> END_OF_FLOW_ITEM =
      EnumSet.of(Token.Kind.FLOW_ENTRY, Token.Kind.FLOW_SEQUENCE_END);
  private static final Set<Token.Kind> END_OF_FLOW_MEMBER =
      EnumSet.of(Token.Kind.FLOW_ENTRY, Token.Kind.FLOW_MAPPING_END);

  /// The context of a node, which decides in which styles it can be written.
  private enum Context {
    FLOW,
    BLOCK,
    /// A key or a value of a block mapping; a sequence there may begin at the mapping's own column.
    BLOCK_MEMBER
  }

  private final Scanner scanner;
  private final int maxDepth;
  private final Map<String, String> tagHandles = new HashMap<>();
  private final Map<String, YamlNode> anchors = new HashMap<>();

  /// The open collections, the innermost last.
  private final List<OpenCollection> openCollections = new ArrayList<>();

  private int depth;
  private boolean hasAliases;

  /// @param maxDepth the deepest nesting of collections that is accepted
  Parser(Scanner scanner, int maxDepth) {
    this.scanner = scanner;
    this.maxDepth = maxDepth;
  }

  /// Parses the first document, if there is one. Also scans the first token after it: as in
  /// go-yaml, an error there makes the document invalid.
  Optional<YamlDocument> parseFirstDocument() throws YamlSyntaxException {
    Token.Kind first = scanner.peek().kind();
    if (first == Token.Kind.STREAM_END) {
      return Optional.empty();
    }
    boolean explicit = END_OF_CONTENT.contains(first) && first != Token.Kind.DOCUMENT_END;
    parseDirectives();
    if (explicit) {
      Token start = scanner.peek();
      if (start.kind() != Token.Kind.DOCUMENT_START) {
        throw syntaxError("did not find expected <document start>", start);
      }
      scanner.skip();
    }
    YamlNode root =
        explicit && END_OF_CONTENT.contains(scanner.peek().kind())
            ? YamlNode.Scalar.empty(scanner.peek().line())
            : parseNode();
    scanner.peek();
    return Optional.of(new YamlDocument(root, depth, hasAliases));
  }

  /// Throws if anything but comments and document markers follows the first document.
  void expectEnd() throws YamlSyntaxException {
    while (scanner.peek().kind() == Token.Kind.DOCUMENT_END
        || scanner.peek().kind() == Token.Kind.DOCUMENT_START) {
      scanner.skip();
    }
    Token more = scanner.peek();
    if (more.kind() != Token.Kind.STREAM_END) {
      throw new YamlSyntaxException(
          "line " + (more.line() + 1) + ": unexpected content after the first document");
    }
  }

  private void parseDirectives() throws YamlSyntaxException {
    boolean hasVersion = false;
    for (Token next = scanner.peek();
        next.kind() == Token.Kind.VERSION_DIRECTIVE || next.kind() == Token.Kind.TAG_DIRECTIVE;
        next = scanner.peek()) {
      if (next.kind() == Token.Kind.VERSION_DIRECTIVE) {
        if (hasVersion) {
          throw syntaxError("found duplicate %YAML directive", next);
        }
        if (!next.text().equals("1.1")) {
          throw syntaxError("found incompatible YAML document", next);
        }
        hasVersion = true;
      } else if (tagHandles.putIfAbsent(next.text(), next.suffix()) != null) {
        throw syntaxError("found duplicate %TAG directive", next);
      }
      scanner.skip();
    }
    tagHandles.putIfAbsent("!", "!");
    tagHandles.putIfAbsent("!!", "tag:yaml.org,2002:");
  }

  /// Returns a syntax error. go-yaml counts the lines of such errors from 0 and leaves out line 0.
  private static YamlSyntaxException syntaxError(String problem, Token at) {
    return new YamlSyntaxException(at.line() == 0 ? problem : "line " + at.line() + ": " + problem);
  }

  /// The style of a collection.
  private enum Style {
    BLOCK_SEQUENCE,
    /// A sequence whose dashes are in the column of the enclosing mapping.
    INDENTLESS_SEQUENCE,
    BLOCK_MAPPING,
    FLOW_SEQUENCE,
    FLOW_MAPPING,
    /// A single key and value in a flow sequence, without braces.
    PAIR
  }

  /// A collection that is still being parsed.
  private static final class OpenCollection {
    private final Style style;
    private final YamlNode collection;
    private Optional<YamlNode> key = Optional.empty();
    private boolean started;

    /// Whether the last key has no value, like `b` in `{a: 1, b}`.
    private boolean hasKeyOnly;

    OpenCollection(Style style, YamlNode collection) {
      this.style = style;
      this.collection = collection;
    }

    void add(YamlNode node) {
      switch (collection) {
        case YamlNode.Sequence sequence -> sequence.add(node);
        case YamlNode.Mapping mapping when key.isPresent() -> {
          mapping.add(key.get(), node);
          key = Optional.empty();
        }
        default -> key = Optional.of(node);
      }
    }
  }

  /// Parses the next node with all that it contains.
  private YamlNode parseNode() throws YamlSyntaxException {
    Optional<YamlNode> completed = beginNode(Context.BLOCK);
    while (!openCollections.isEmpty()) {
      OpenCollection innermost = openCollections.getLast();
      completed.ifPresent(innermost::add);
      Optional<Context> next = continueCollection(innermost);
      if (next.isPresent()) {
        completed = beginNode(next.get());
      } else if (openCollections.getLast() == innermost) {
        openCollections.removeLast();
        completed = Optional.of(innermost.collection);
      } else {
        completed = Optional.empty();
      }
    }
    return completed.orElseThrow();
  }

  /// Begins a node. Returns it if it is a scalar or an alias; a collection is opened and filled
  /// later.
  private Optional<YamlNode> beginNode(Context context) throws YamlSyntaxException {
    Token first = scanner.peek();
    int line = first.line();
    if (first.kind() == Token.Kind.ALIAS) {
      scanner.skip();
      YamlNode target = anchors.get(first.text());
      if (target == null) {
        throw new YamlSyntaxException("unknown anchor '" + first.text() + "' referenced");
      }
      hasAliases = true;
      return Optional.of(new YamlNode.Alias(first.text(), target, line));
    }
    Optional<Token> anchor = readIfPresent(Token.Kind.ANCHOR);
    Optional<Token> tagToken = readIfPresent(Token.Kind.TAG);
    if (anchor.isEmpty()) {
      anchor = readIfPresent(Token.Kind.ANCHOR);
    }
    String tag = tagToken.isEmpty() ? "" : resolveTag(tagToken.get());
    Token token = scanner.peek();
    YamlNode node;
    if (!canBeginContent(token.kind(), context)) {
      if (anchor.isEmpty() && tag.isEmpty()) {
        throw syntaxError("did not find expected node content", token);
      }
      node = new YamlNode.Scalar(tag, "", tag.isEmpty(), line);
    } else {
      node =
          switch (token.kind()) {
            case BLOCK_ENTRY ->
                openCollection(Style.INDENTLESS_SEQUENCE, new YamlNode.Sequence(line));
            case BLOCK_SEQUENCE_START ->
                openCollection(Style.BLOCK_SEQUENCE, new YamlNode.Sequence(line));
            case BLOCK_MAPPING_START ->
                openCollection(Style.BLOCK_MAPPING, new YamlNode.Mapping(line));
            case FLOW_SEQUENCE_START ->
                openCollection(Style.FLOW_SEQUENCE, new YamlNode.Sequence(line));
            case FLOW_MAPPING_START ->
                openCollection(Style.FLOW_MAPPING, new YamlNode.Mapping(line));
            default -> {
              boolean plain = token.kind() == Token.Kind.PLAIN_SCALAR;
              yield new YamlNode.Scalar(
                  tag, token.text(), tag.isEmpty() ? plain : tag.equals("!"), line);
            }
          };
      if (token.kind() != Token.Kind.BLOCK_ENTRY) {
        scanner.skip();
      }
    }
    anchor.ifPresent(anchorToken -> anchors.put(anchorToken.text(), node));
    return node instanceof YamlNode.Scalar ? Optional.of(node) : Optional.empty();
  }

  private YamlNode openCollection(Style style, YamlNode collection) throws YamlSyntaxException {
    openCollections.add(new OpenCollection(style, collection));
    depth = Math.max(depth, openCollections.size());
    if (openCollections.size() > maxDepth) {
      // Scans to the end, since go-yaml's scanner reports its own errors first.
      while (scanner.peek().kind() != Token.Kind.STREAM_END) {
        scanner.skip();
      }
      throw new YamlSyntaxException("exceeded max depth of " + maxDepth);
    }
    return collection;
  }

  /// Consumes and returns the next token if it is of this kind.
  private Optional<Token> readIfPresent(Token.Kind kind) throws YamlSyntaxException {
    Token token = scanner.peek();
    if (token.kind() != kind) {
      return Optional.empty();
    }
    scanner.skip();
    return Optional.of(token);
  }

  /// Returns a tag with its handle replaced by the prefix that the handle stands for.
  private String resolveTag(Token token) throws YamlSyntaxException {
    if (token.text().isEmpty()) {
      return token.suffix();
    }
    String prefix = tagHandles.get(token.text());
    if (prefix == null) {
      throw syntaxError("found undefined tag handle", token);
    }
    return prefix + token.suffix();
  }

  /// Returns whether the content of a node can begin with a token.
  private static boolean canBeginContent(Token.Kind kind, Context context) {
    return switch (kind) {
      case PLAIN_SCALAR, NON_PLAIN_SCALAR, FLOW_SEQUENCE_START, FLOW_MAPPING_START -> true;
      case BLOCK_SEQUENCE_START, BLOCK_MAPPING_START -> context != Context.FLOW;
      case BLOCK_ENTRY -> context == Context.BLOCK_MEMBER;
      default -> false;
    };
  }

  /// Continues a collection up to its next node. Adds empty nodes for omitted keys, values and
  /// items.
  ///
  /// @return the context of the next node; empty if the collection has ended or another one was
  ///   opened in it
  private Optional<Context> continueCollection(OpenCollection collection)
      throws YamlSyntaxException {
    return switch (collection.style) {
      case BLOCK_SEQUENCE -> continueBlockSequence(collection, END_OF_BLOCK_ITEM);
      case INDENTLESS_SEQUENCE -> continueBlockSequence(collection, END_OF_INDENTLESS_ITEM);
      case BLOCK_MAPPING -> continueBlockMapping(collection);
      case FLOW_SEQUENCE -> continueFlowSequence(collection);
      case FLOW_MAPPING -> continueFlowMapping(collection);
      case PAIR -> continuePair(collection);
    };
  }

  private Optional<Context> continueBlockSequence(OpenCollection sequence, Set<Token.Kind> end)
      throws YamlSyntaxException {
    while (scanner.peek().kind() == Token.Kind.BLOCK_ENTRY) {
      if (skipToNode(sequence, end)) {
        return Optional.of(Context.BLOCK);
      }
    }
    if (sequence.style == Style.BLOCK_SEQUENCE) {
      endBlock("did not find expected '-' indicator");
    }
    return Optional.empty();
  }

  /// Skips the indicator before a node. Adds an empty node if none follows.
  ///
  /// @return whether a node follows
  private boolean skipToNode(OpenCollection collection, Set<Token.Kind> end)
      throws YamlSyntaxException {
    int line = scanner.peek().line();
    scanner.skip();
    if (!end.contains(scanner.peek().kind())) {
      return true;
    }
    collection.add(YamlNode.Scalar.empty(line));
    return false;
  }

  private void endBlock(String problem) throws YamlSyntaxException {
    if (scanner.peek().kind() != Token.Kind.BLOCK_END) {
      throw syntaxError(problem, scanner.peek());
    }
    scanner.skip();
  }

  private Optional<Context> continueBlockMapping(OpenCollection mapping)
      throws YamlSyntaxException {
    while (mapping.key.isPresent() || scanner.peek().kind() == Token.Kind.KEY) {
      if (mapping.key.isPresent() && scanner.peek().kind() != Token.Kind.VALUE) {
        mapping.add(YamlNode.Scalar.empty(scanner.peek().line()));
      } else if (skipToNode(mapping, END_OF_BLOCK_MEMBER)) {
        return Optional.of(Context.BLOCK_MEMBER);
      }
    }
    endBlock("did not find expected key");
    return Optional.empty();
  }

  private Optional<Context> continueFlowSequence(OpenCollection sequence)
      throws YamlSyntaxException {
    if (!skipSeparatorOrEnd(
        sequence, Token.Kind.FLOW_SEQUENCE_END, "did not find expected ',' or ']'")) {
      Token next = scanner.peek();
      if (next.kind() != Token.Kind.KEY) {
        return Optional.of(Context.FLOW);
      }
      scanner.skip();
      openCollection(Style.PAIR, new YamlNode.Mapping(next.line()));
    }
    return Optional.empty();
  }

  /// Skips the comma before the next member of a flow collection, or the end of the collection.
  /// Returns whether the collection has ended.
  private boolean skipSeparatorOrEnd(OpenCollection collection, Token.Kind end, String problem)
      throws YamlSyntaxException {
    if (collection.started && scanner.peek().kind() != end) {
      if (scanner.peek().kind() != Token.Kind.FLOW_ENTRY) {
        throw syntaxError(problem, scanner.peek());
      }
      scanner.skip();
    }
    collection.started = true;
    if (scanner.peek().kind() != end) {
      return false;
    }
    scanner.skip();
    return true;
  }

  private Optional<Context> continuePair(OpenCollection pair) throws YamlSyntaxException {
    if (!pair.started) {
      pair.started = true;
      Token next = scanner.peek();
      if (next.kind() != Token.Kind.VALUE && !END_OF_FLOW_ITEM.contains(next.kind())) {
        return Optional.of(Context.FLOW);
      }
      // Like go-yaml, skips this token even if it is a comma or the end of the sequence.
      scanner.skip();
      pair.add(YamlNode.Scalar.empty(next.line()));
    }
    return pair.key.isPresent() ? continueFlowValue(pair, END_OF_FLOW_ITEM) : Optional.empty();
  }

  private Optional<Context> continueFlowValue(OpenCollection mapping, Set<Token.Kind> end)
      throws YamlSyntaxException {
    Token next = scanner.peek();
    if (next.kind() == Token.Kind.VALUE) {
      scanner.skip();
      if (!end.contains(scanner.peek().kind())) {
        return Optional.of(Context.FLOW);
      }
    }
    int line = mapping.style == Style.PAIR ? next.line() : scanner.peek().line();
    mapping.add(YamlNode.Scalar.empty(line));
    return Optional.empty();
  }

  private Optional<Context> continueFlowMapping(OpenCollection mapping) throws YamlSyntaxException {
    while (true) {
      if (mapping.key.isPresent()) {
        if (mapping.hasKeyOnly) {
          mapping.add(YamlNode.Scalar.empty(scanner.peek().line()));
        } else if (continueFlowValue(mapping, END_OF_FLOW_MEMBER).isPresent()) {
          return Optional.of(Context.FLOW);
        }
      }
      if (skipSeparatorOrEnd(
          mapping, Token.Kind.FLOW_MAPPING_END, "did not find expected ',' or '}'")) {
        return Optional.empty();
      }
      mapping.hasKeyOnly = scanner.peek().kind() != Token.Kind.KEY;
      if (mapping.hasKeyOnly) {
        return Optional.of(Context.FLOW);
      }
      scanner.skip();
      Token key = scanner.peek();
      if (key.kind() != Token.Kind.VALUE && !END_OF_FLOW_MEMBER.contains(key.kind())) {
        return Optional.of(Context.FLOW);
      }
      mapping.add(YamlNode.Scalar.empty(key.line()));
    }
  }
}
