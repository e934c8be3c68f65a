package io.binnacle.apimachinery.yaml;

/// Thrown for a text that is not valid YAML, with the error message of go-yaml.
public final class YamlSyntaxException extends Exception {
  private static final long serialVersionUID = 1L;

  YamlSyntaxException(String problem) {
    super("yaml: " + problem);
  }
}
