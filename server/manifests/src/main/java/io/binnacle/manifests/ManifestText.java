package io.binnacle.manifests;

import io.binnacle.spi.SpiException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// The content of a manifest file, or the output of a kustomization.
///
/// @param source the name for messages
public record ManifestText(String source, String text) {
  /// Returns the text of a file or a kustomization, or the texts of the files in a directory in the
  /// order of their names. Unlike `--manifests`, it does not enter subdirectories, where tests keep
  /// the data of other cases.
  public static List<ManifestText> readAll(Path path, Consumer<String> warnings)
      throws SpiException {
    return new ManifestFiles(InputStream.nullInputStream(), "kubectl")
        .readOneLevel(path, ManifestProblem.Handler.failingAtFirstError(warnings));
  }

  /// Whether this is a kustomization's own file, which has no objects.
  public boolean isKustomizationFile() {
    return Kustomization.FILE_NAMES.contains(source.substring(source.lastIndexOf('/') + 1));
  }

  public List<ManifestObject> parse(Consumer<String> warnings) throws ManifestException {
    return ManifestReader.read(source, text, ManifestProblem.Handler.failingAtFirstError(warnings));
  }
}
