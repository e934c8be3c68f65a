package io.binnacle.files;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Set;

/// Checks that kube-apiserver's configuration files share, in its words.
public final class ConfigurationFiles {
  private static final String GROUP = "apiserver.config.k8s.io/";

  private ConfigurationFiles() {}

  /// @param versions those that the kind has in the group `apiserver.config.k8s.io`
  /// @throws SpiException when the file has another kind or version
  public static void requireKind(ObjectValue file, String kind, Set<String> versions)
      throws SpiException {
    String foundVersion = file.text("apiVersion").orElse("");
    String foundKind = file.text("kind").orElse("");
    if (!foundKind.equals(kind)
        || !foundVersion.startsWith(GROUP)
        || !versions.contains(foundVersion.substring(GROUP.length()))) {
      throw SpiException.misconfigured(
          "no kind \""
              + foundKind
              + "\" is registered for version \""
              + foundVersion
              + "\"; write apiVersion: "
              + GROUP
              + "v1 and kind: "
              + kind);
    }
  }

  /// Adds a message for each field of an object that is not known.
  ///
  /// @param path the path of the object with a dot at the end; empty for the whole file
  public static void addUnknown(
      List<String> unknown, String path, ObjectValue object, Set<String> knownFields) {
    for (String name : object.names()) {
      if (!knownFields.contains(name)) {
        unknown.add("unknown field \"" + path + name + "\"");
      }
    }
  }
}
