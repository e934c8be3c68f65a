package io.binnacle.manifests;

import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A directory with a kustomization file. Its other files are not its objects: the kustomization
/// selects, changes and generates those.
record Kustomization(Path directory) {
  static final List<String> FILE_NAMES =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

  /// Returns the kustomization of a directory that has one, or of the kustomization file itself.
  static Optional<Kustomization> at(Path path) {
    if (FILE_NAMES.contains(String.valueOf(path.getFileName())) && Files.isRegularFile(path)) {
      return Optional.of(
          new Kustomization(path.getParent() == null ? Path.of(".") : path.getParent()));
    }
    return FILE_NAMES.stream().anyMatch(name -> Files.isRegularFile(path.resolve(name)))
        ? Optional.of(new Kustomization(path))
        : Optional.empty();
  }

  /// Returns what `kubectl kustomize` prints.
  ///
  /// @param kubectl the program
  ManifestText render(String kubectl, ManifestProblem.Handler problems) throws ManifestException {
    try {
      // A second pipe could fill up while the first is read.
      Path messages = Files.createTempFile("binnacle-kustomize", ".log");
      try {
        return render(start(kubectl, messages), messages, problems);
      } finally {
        DurableFile.delete(messages);
      }
    } catch (IOException e) {
      throw error("cannot run kubectl kustomize: " + FileErrors.reason(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw error("kubectl kustomize was interrupted");
    }
  }

  private Process start(String kubectl, Path messages) throws ManifestException {
    try {
      // kubectl would take some relative paths for a flag or for a Git repository.
      return new ProcessBuilder(kubectl, "kustomize", directory.toAbsolutePath().toString())
          .redirectError(messages.toFile())
          .start();
    } catch (IOException notInstalled) {
      throw error(
          "is a kustomization, and kubectl is not on the PATH to render it; install kubectl, or"
              + " specify a file with the output of \"kustomize build\"");
    }
  }

  private ManifestText render(Process process, Path messages, ManifestProblem.Handler problems)
      throws IOException, InterruptedException, ManifestException {
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int status = process.waitFor();
    String message = new String(Files.readAllBytes(messages), StandardCharsets.UTF_8).strip();
    if (status != 0) {
      problems.report(error("kubectl kustomize failed: " + message).problem());
      return new ManifestText(directory.toString(), "");
    }
    for (String line : message.lines().toList()) {
      problems.report(ManifestProblem.warning(directory, line));
    }
    return new ManifestText(directory + " (output of kubectl kustomize)", output);
  }

  private ManifestException error(String problem) {
    return new ManifestException(directory.toString(), problem);
  }
}
