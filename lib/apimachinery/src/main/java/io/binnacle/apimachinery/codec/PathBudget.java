package io.binnacle.apimachinery.codec;

/// Limits the text of the paths that are built for the errors of one document. A path may be nearly
/// as long as the document, and each of its fields may be a duplicate. Confined to one thread.
final class PathBudget {
  private long remaining = 1 << 20;

  boolean isLeft() {
    return remaining > 0;
  }

  String spend(String path) {
    remaining -= path.length();
    return path;
  }
}
