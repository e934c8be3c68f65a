package io.binnacle.clients.http;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Rewrites the links of an HTML page while it arrives, and leaves all other bytes unchanged. The
/// states are those of the HTML standard's tokenizer. Only the current link is kept in memory.
/// Confined to one thread.
final class HtmlRewriter {
  /// Longer values, in practice `data:` URLs, are passed on unchanged.
  static final int MAX_LINK_BYTES = 64 << 10;

  /// Longer than every name and delimiter that is compared.
  private static final int MAX_NAME_LENGTH = 16;

  /// The elements whose content is text, even if it looks like tags.
  private static final Set<String> RAW_TEXT_TAGS =
      Set.of(
          "iframe",
          "noembed",
          "noframes",
          "noscript",
          "plaintext",
          "script",
          "style",
          "textarea",
          "title",
          "xmp");

  private enum State {
    TEXT,
    TAG_OPEN,
    END_TAG_OPEN,
    TAG_NAME,
    BEFORE_ATTRIBUTE,
    ATTRIBUTE_NAME,
    AFTER_ATTRIBUTE_NAME,
    BEFORE_VALUE,
    SINGLE_QUOTED_VALUE,
    DOUBLE_QUOTED_VALUE,
    UNQUOTED_VALUE,
    DECLARATION_OPEN,
    COMMENT_OPEN,
    COMMENT,
    DECLARATION,
    RAW_TEXT,
    /// In a script, after `<!--`.
    ESCAPED_SCRIPT,
    /// In a script, after `<!--` and `<script`. Here `</script>` does not end the element.
    DOUBLE_ESCAPED_SCRIPT
  }

  private final UnaryOperator<String> rewriter;

  /// These hold one character for each byte, so that the page's charset does not matter.
  private final StringBuilder output = new StringBuilder();

  private final StringBuilder link = new StringBuilder();

  /// The name of the current start tag; empty in an end tag.
  private final StringBuilder tag = new StringBuilder();

  private final StringBuilder attribute = new StringBuilder();

  /// A ring buffer of the characters before the current one, in lowercase.
  private final char[] recent = new char[MAX_NAME_LENGTH];

  private int recentEnd;
  private State state = State.TEXT;
  private boolean inLink;

  HtmlRewriter(UnaryOperator<String> rewriter) {
    this.rewriter = rewriter;
  }

  /// Takes the next bytes of the page and returns the output that is complete, possibly none.
  byte[] rewrite(byte[] bytes, int length) {
    for (int i = 0; i < length; i++) {
      char c = (char) (bytes[i] & 0xff);
      state = next(c);
      (inLink && !isOpeningQuote(c) ? link : output).append(c);
      if (link.length() > MAX_LINK_BYTES) {
        endLink(link.toString());
      }
      recent[recentEnd] = lowercase(c);
      recentEnd = (recentEnd + 1) % recent.length;
    }
    return takeOutput();
  }

  /// Returns the rest of the output, which is not empty if the page ends within a link.
  byte[] finish() {
    endLink(link.toString());
    return takeOutput();
  }

  private byte[] takeOutput() {
    byte[] bytes = output.toString().getBytes(StandardCharsets.ISO_8859_1);
    output.setLength(0);
    return bytes;
  }

  private State next(char c) {
    return switch (state) {
      case TEXT -> inText(c);
      case TAG_OPEN -> afterTagOpen(c);
      case END_TAG_OPEN -> isLetter(c) ? inEndTag(c) : inDeclaration(c);
      case TAG_NAME -> inTagName(c);
      case BEFORE_ATTRIBUTE -> beforeAttribute(c);
      case ATTRIBUTE_NAME -> inAttributeName(c);
      case AFTER_ATTRIBUTE_NAME -> afterAttributeName(c);
      case BEFORE_VALUE -> beforeValue(c);
      case SINGLE_QUOTED_VALUE -> c == '\'' ? endValue(State.BEFORE_ATTRIBUTE) : state;
      case DOUBLE_QUOTED_VALUE -> c == '"' ? endValue(State.BEFORE_ATTRIBUTE) : state;
      case UNQUOTED_VALUE -> isSpace(c) || c == '>' ? endValue(beforeAttribute(c)) : state;
      case DECLARATION_OPEN -> c == '-' ? State.COMMENT_OPEN : inDeclaration(c);
      case COMMENT_OPEN -> c == '-' ? State.COMMENT : inDeclaration(c);
      case COMMENT -> c == '>' && (follows("--") || follows("--!")) ? State.TEXT : state;
      case DECLARATION -> inDeclaration(c);
      case RAW_TEXT -> inRawText(c);
      case ESCAPED_SCRIPT, DOUBLE_ESCAPED_SCRIPT -> inEscapedScript(c);
    };
  }

  private static State inText(char c) {
    return c == '<' ? State.TAG_OPEN : State.TEXT;
  }

  private static State inDeclaration(char c) {
    return c == '>' ? State.TEXT : State.DECLARATION;
  }

  private State afterTagOpen(char c) {
    tag.setLength(0);
    return switch (c) {
      case '/' -> State.END_TAG_OPEN;
      case '!' -> State.DECLARATION_OPEN;
      case '?' -> State.DECLARATION;
      default -> isLetter(c) ? inTagName(c) : inText(c);
    };
  }

  /// The name of an end tag does not matter, and is read like an attribute.
  private State inEndTag(char c) {
    tag.setLength(0);
    return beforeAttribute(c);
  }

  private State inTagName(char c) {
    if (endsName(c)) {
      return beforeAttribute(c);
    }
    appendToName(tag, c);
    return State.TAG_NAME;
  }

  private State beforeAttribute(char c) {
    if (c == '>') {
      return RAW_TEXT_TAGS.contains(tag.toString()) ? State.RAW_TEXT : State.TEXT;
    }
    if (endsName(c)) {
      return State.BEFORE_ATTRIBUTE;
    }
    attribute.setLength(0);
    appendToName(attribute, c);
    return State.ATTRIBUTE_NAME;
  }

  private State inAttributeName(char c) {
    if (endsName(c) || c == '=') {
      return afterAttributeName(c);
    }
    appendToName(attribute, c);
    return State.ATTRIBUTE_NAME;
  }

  private State afterAttributeName(char c) {
    if (c == '=') {
      return State.BEFORE_VALUE;
    }
    return isSpace(c) ? State.AFTER_ATTRIBUTE_NAME : beforeAttribute(c);
  }

  private State beforeValue(char c) {
    if (isSpace(c)) {
      return State.BEFORE_VALUE;
    }
    if (c == '>') {
      return beforeAttribute(c);
    }
    inLink = HtmlLinks.isLink(tag.toString(), attribute.toString());
    return switch (c) {
      case '\'' -> State.SINGLE_QUOTED_VALUE;
      case '"' -> State.DOUBLE_QUOTED_VALUE;
      default -> State.UNQUOTED_VALUE;
    };
  }

  private boolean isOpeningQuote(char c) {
    return (state == State.SINGLE_QUOTED_VALUE && c == '\'')
        || (state == State.DOUBLE_QUOTED_VALUE && c == '"');
  }

  private State endValue(State next) {
    if (inLink) {
      endLink(HtmlLinks.rewrite(link.toString(), rewriter));
    }
    return next;
  }

  private void endLink(String text) {
    output.append(text);
    link.setLength(0);
    inLink = false;
  }

  private State inRawText(char c) {
    if (c == '-' && follows("<!-") && "script".contentEquals(tag)) {
      return State.ESCAPED_SCRIPT;
    }
    boolean isEnd = endsName(c) && follows("</" + tag) && !"plaintext".contentEquals(tag);
    return isEnd ? inEndTag(c) : State.RAW_TEXT;
  }

  private State inEscapedScript(char c) {
    if (c == '>' && follows("--")) {
      return State.RAW_TEXT;
    }
    if (endsName(c) && follows("<script")) {
      return State.DOUBLE_ESCAPED_SCRIPT;
    }
    if (endsName(c) && follows("</script")) {
      return state == State.ESCAPED_SCRIPT ? inEndTag(c) : State.ESCAPED_SCRIPT;
    }
    return state;
  }

  /// Whether the current character follows the text, which must be in lowercase.
  private boolean follows(String text) {
    for (int back = 1; back <= text.length(); back++) {
      char previous = recent[Math.floorMod(recentEnd - back, recent.length)];
      if (previous != text.charAt(text.length() - back)) {
        return false;
      }
    }
    return true;
  }

  private static void appendToName(StringBuilder name, char c) {
    if (name.length() < MAX_NAME_LENGTH) {
      name.append(lowercase(c));
    }
  }

  private static boolean endsName(char c) {
    return isSpace(c) || c == '/' || c == '>';
  }

  private static boolean isSpace(char c) {
    return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f';
  }

  private static boolean isLetter(char c) {
    return c < 0x80 && Character.isLetter(c);
  }

  private static char lowercase(char c) {
    return isLetter(c) ? Character.toLowerCase(c) : c;
  }
}
