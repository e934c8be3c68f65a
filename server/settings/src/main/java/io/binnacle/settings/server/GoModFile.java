package io.binnacle.settings.server;

import io.binnacle.files.FileErrors;
import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The `go.mod` of a user's project, from which the Kubernetes version is read.
///
/// @param directives the words of each line; in a block, preceded by the block's keyword
record GoModFile(Path path, List<List<String>> directives) {
  static final String NAME = "go.mod";

  private static final String MODULE = "k8s.io/api";
  private static final String ARROW = "=>";
  private static final Pattern WORD = Pattern.compile("[()]|[^\\s()\"`]+");

  /// The module of Kubernetes 1.37 is v0.37. Some forks keep Kubernetes' own number.
  private static final Pattern VERSION = Pattern.compile("v[01]\\.([1-9]\\d{0,3})(\\..*)?");

  /// Reads the file in a directory, or in the nearest of its parents that has one.
  static GoModFile nearest(Path directory) throws SpiException {
    Path start = directory.toAbsolutePath().normalize();
    for (Path each = start; each != null; each = each.getParent()) {
      Path file = each.resolve(NAME);
      if (Files.isRegularFile(file)) {
        return read(file);
      }
    }
    throw SpiException.misconfigured("no go.mod in " + start + " or a directory above it");
  }

  private static GoModFile read(Path file) throws SpiException {
    try {
      return new GoModFile(file, directives(TextFile.decodeLeniently(Files.readAllBytes(file))));
    } catch (IOException e) {
      throw SpiException.misconfigured(file + " cannot be read: " + FileErrors.reason(e));
    }
  }

  private static List<List<String>> directives(String text) {
    List<List<String>> directives = new ArrayList<>();
    List<String> block = List.of();
    for (String line : text.lines().toList()) {
      List<String> words =
          WORD.matcher(line.split("//", 2)[0]).results().map(MatchResult::group).toList();
      if (words.contains(")")) {
        block = List.of();
      } else if (words.contains("(")) {
        block = words.subList(0, 1);
      } else {
        List<String> directive = new ArrayList<>(block);
        directive.addAll(words);
        directives.add(directive);
      }
    }
    return directives;
  }

  /// Returns the minor version of Kubernetes to which the module `k8s.io/api` belongs.
  String kubernetesVersion() throws SpiException {
    Optional<String> required = find("require", MODULE).map(List::getFirst);
    // A replacement of the required version takes precedence over one of all versions.
    Optional<List<String>> replacement =
        required
            .flatMap(version -> find("replace", MODULE, version, ARROW))
            .or(() -> find("replace", MODULE, ARROW));
    Optional<String> used = replacement.map(List::getLast).or(() -> required);
    if (used.isEmpty()) {
      throw SpiException.misconfigured(
          path + " does not require " + MODULE + "; specify a version instead");
    }
    Matcher version = VERSION.matcher(used.get());
    if (!version.matches()) {
      throw SpiException.misconfigured(
          "%s takes %s from %s, which is not a Kubernetes release; specify a version instead"
              .formatted(path, MODULE, String.join(" ", replacement.orElse(List.of(used.get())))));
    }
    return "1." + version.group(1);
  }

  /// Returns the remaining words of the last directive that starts with some words and has more.
  private Optional<List<String>> find(String... start) {
    return directives.reversed().stream()
        .filter(words -> words.size() > start.length)
        .filter(words -> words.subList(0, start.length).equals(List.of(start)))
        .findFirst()
        .map(words -> words.subList(start.length, words.size()));
  }
}
