package io.binnacle.apimachinery.yaml;

/// Thrown for a text that is not valid YAML.
public final class YamlSyntaxException extends Exception {
  private static final long serialVersionUID = 1L;

  /// The reasons that callers tell apart.
  public enum Reason {
    NOT_UTF_8,
    TOO_DEEP,
    OTHER
  }

  private final Reason reason;
  private final int line;

  /// @param line the line that the message shows; 0 for none
  YamlSyntaxException(Reason reason, int line, String problem) {
    super("yaml: " + (line == 0 ? "" : "line " + line + ": ") + problem);
    this.reason = reason;
    this.line = line;
  }

  YamlSyntaxException(int line, String problem) {
    this(Reason.OTHER, line, problem);
  }

  public Reason reason() {
    return reason;
  }

  /// The line that the message shows; 0 for none.
  public int line() {
    return line;
  }
}
