package io.binnacle.validate;

import io.binnacle.manifests.ManifestException;
import io.binnacle.manifests.ManifestFiles;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestProblem;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.spi.SpiException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The objects that could be read from some paths, and what is wrong with their files.
public record ValidationInput(List<ManifestObject> objects, List<ManifestProblem> problems) {
  /// @param argument what messages call a path on the command line
  /// @throws SpiException if a path cannot be read or has no objects
  public static ValidationInput read(
      String argument, List<Path> paths, Exclusions exclusions, InputStream standardInput)
      throws SpiException {
    ManifestFiles files =
        new ManifestFiles(
            standardInput, "kubectl", argument, /* isTrusted= */ false, exclusions::skips);
    List<ManifestObject> objects = new ArrayList<>();
    List<ManifestProblem> problems = new ArrayList<>();
    boolean skipsAny = paths.stream().anyMatch(exclusions::skips);
    for (Path path : paths.stream().filter(each -> !exclusions.skips(each)).toList()) {
      int earlier = problems.size();
      List<ManifestObject> found = files.read(path, problems::add);
      if (found.isEmpty() && problems.size() == earlier) {
        // A program that fails leaves its pipe empty, which must not pass as valid.
        if (!Files.isRegularFile(path) && !Files.isDirectory(path)) {
          throw new ManifestException(
              argument, "\"" + path + "\" has no objects; did the command that writes it fail?");
        }
        problems.add(ManifestProblem.warning(path, "contains no objects"));
      }
      for (ManifestObject object : found) {
        if (exclusions.skips(object)) {
          skipsAny = true;
        } else {
          SopsFiles.readable(object, problems::add).ifPresent(objects::add);
        }
      }
    }
    if (!paths.isEmpty()
        && objects.isEmpty()
        && !skipsAny
        && problems.stream().allMatch(problem -> problem.severity() == Severity.WARNING)) {
      throw new ManifestException(argument, "found no objects; specify YAML or JSON manifests");
    }
    return new ValidationInput(List.copyOf(objects), List.copyOf(problems));
  }
}
