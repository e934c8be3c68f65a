package io.binnacle.validate;

import io.binnacle.manifests.ManifestObject;
import java.nio.file.FileSystems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The kinds and files that a validation leaves out. Immutable.
public final class Exclusions {
  private final List<String> kinds;
  private final List<PathMatcher> files;

  /// @param kinds such as `Secret` or `Certificate.cert-manager.io`, in any case
  /// @param globs each matches the end of a path
  /// @throws java.util.regex.PatternSyntaxException if a glob is malformed
  public Exclusions(List<String> kinds, List<String> globs) {
    this.kinds = List.copyOf(kinds);
    this.files =
        globs.stream()
            .map(glob -> glob.replaceFirst("^(\\./)+", "").replaceFirst("(?<=.)/+$", ""))
            .map(glob -> FileSystems.getDefault().getPathMatcher("glob:" + glob))
            .toList();
  }

  boolean skips(Path file) {
    Path path = file.normalize();
    int names = path.getNameCount();
    return Stream.concat(
            Stream.of(path), IntStream.range(0, names).mapToObj(i -> path.subpath(i, names)))
        .anyMatch(end -> files.stream().anyMatch(glob -> glob.matches(end)));
  }

  /// A document of Helm's output is also in the file of its template.
  boolean skips(ManifestObject object) {
    return kinds.stream()
            .anyMatch(
                kind ->
                    kind.equalsIgnoreCase(object.type().kind())
                        || kind.equalsIgnoreCase(object.groupKind()))
        || (!files.isEmpty() && skipsTemplate(object.place().template()));
  }

  private boolean skipsTemplate(String template) {
    try {
      for (Path path = Path.of(template);
          path != null && !template.isEmpty();
          path = path.getParent()) {
        if (skips(path)) {
          return true;
        }
      }
      return false;
    } catch (InvalidPathException notAFile) {
      return false;
    }
  }
}
