package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Warns of files with conflicting paths in the same volume. Pure.
final class VolumePathConflictWarnings {
  /// After this many warnings no further files are checked: the client receives only about 4096
  /// characters of warnings.
  private static final int MAX_WARNINGS = 4096;

  private VolumePathConflictWarnings() {}

  /// A file, or a directory of files.
  ///
  /// @param source where the file comes from, as warnings print it; empty if the warning already
  ///   names it
  private record VolumeFile(String path, String source) {
    @Override
    public String toString() {
      return quoted(path) + (source.isEmpty() ? "" : " (" + source + ")");
    }
  }

  /// A tree of the paths in a volume. It finds the paths that conflict with a new one. Confined to
  /// one thread.
  private static final class PathTree {
    private final List<VolumeFile> addedFiles = new ArrayList<>();
    private final Folder root = new Folder();

    private static final class Folder {
      private final List<Integer> files = new ArrayList<>();
      private final Map<String, Folder> subfolders = new HashMap<>();
    }

    /// Adds a path.
    ///
    /// @return the paths that contain it or that it contains, in the order of their addition
    List<VolumeFile> addPath(VolumeFile file) {
      List<Integer> others = new ArrayList<>();
      if (!file.path().isEmpty()) {
        Folder folder = root;
        for (String step : file.path().split("/", -1)) {
          others.addAll(folder.files);
          folder = folder.subfolders.computeIfAbsent(step, _ -> new Folder());
        }
        addAllWithin(folder, others);
        folder.files.add(addedFiles.size());
      }
      addedFiles.add(file);
      Collections.sort(others);
      return others.stream().map(addedFiles::get).toList();
    }

    private static void addAllWithin(Folder folder, List<Integer> found) {
      Deque<Folder> remaining = new ArrayDeque<>();
      for (Folder next = folder; next != null; next = remaining.poll()) {
        found.addAll(next.files);
        remaining.addAll(next.subfolders.values());
      }
    }
  }

  private static String quoted(String text) {
    return "\"" + text + "\"";
  }

  static void check(List<ValidatedField> volumes, List<String> warnings) {
    for (ValidatedField volume : volumes) {
      String name = volume.field("name").text();
      ValidatedField map = volume.field("configMap");
      checkItems(name, "ConfigMap " + quoted(map.field("name").text()), map, warnings);
      ValidatedField secret = volume.field("secret");
      checkItems(name, "Secret " + quoted(secret.field("secretName").text()), secret, warnings);
      checkItems(name, "DownwardAPI", volume.field("downwardAPI"), warnings);
      checkProjected(name, volume.field("projected"), warnings);
    }
  }

  private static void checkItems(
      String volume, String sourceName, ValidatedField source, List<String> warnings) {
    addWarnings(volume, sourceName, new PathTree(), itemFiles(source, ""), warnings);
  }

  private static List<VolumeFile> itemFiles(ValidatedField source, String sourceName) {
    return source.field("items").items().stream()
        .map(item -> new VolumeFile(item.field("path").text(), sourceName))
        .toList();
  }

  private static void checkProjected(
      String volume, ValidatedField projected, List<String> warnings) {
    PathTree tree = new PathTree();
    for (ValidatedField source : projected.field("sources").items()) {
      if (source.object().isEmpty()) {
        warnings.add("volume " + quoted(volume) + " (Projected) has no sources provided");
        continue;
      }
      addWarnings(volume, "Projected", tree, filesOf(source), warnings);
    }
  }

  private static List<VolumeFile> filesOf(ValidatedField source) {
    ValidatedField map = source.field("configMap");
    if (map.field("items").isPresent()) {
      return itemFiles(map, "ConfigMap " + quoted(map.field("name").text()));
    }
    ValidatedField secret = source.field("secret");
    if (secret.field("items").isPresent()) {
      return itemFiles(secret, "Secret " + quoted(secret.field("name").text()));
    }
    ValidatedField downward = source.field("downwardAPI");
    if (downward.field("items").isPresent()) {
      return itemFiles(downward, "DownwardAPI");
    }
    ValidatedField token = source.field("serviceAccountToken");
    if (token.isPresent()) {
      return List.of(new VolumeFile(token.field("path").text(), "ServiceAccountToken"));
    }
    ValidatedField bundle = source.field("clusterTrustBundle");
    if (bundle.isPresent()) {
      ValidatedField name = bundle.field(bundle.field("name").isPresent() ? "name" : "signerName");
      return List.of(
          new VolumeFile(bundle.field("path").text(), "ClusterTrustBundle " + quoted(name.text())));
    }
    return certificateFiles(source.field("podCertificate"));
  }

  private static List<VolumeFile> certificateFiles(ValidatedField certificate) {
    List<VolumeFile> files = new ArrayList<>();
    addFile(files, certificate.field("certificateChainPath"), "PodCertificate chain");
    addFile(files, certificate.field("keyPath"), "PodCertificate key");
    addFile(files, certificate.field("credentialBundlePath"), "PodCertificate credential bundle");
    return files;
  }

  private static void addFile(List<VolumeFile> files, ValidatedField path, String sourceName) {
    if (!path.text().isEmpty()) {
      files.add(new VolumeFile(path.text(), sourceName));
    }
  }

  private static void addWarnings(
      String volume,
      String sourceName,
      PathTree tree,
      List<VolumeFile> files,
      List<String> warnings) {
    for (VolumeFile given : files) {
      if (warnings.size() > MAX_WARNINGS) {
        return;
      }
      VolumeFile file = new VolumeFile(withoutSlashes(given.path()), given.source());
      for (VolumeFile other : tree.addPath(file)) {
        warnings.add(
            "volume "
                + quoted(volume)
                + " ("
                + sourceName
                + "): overlapping paths: "
                + file
                + " with "
                + other);
      }
    }
  }

  private static String withoutSlashes(String path) {
    int end = path.length();
    while (end > 0 && path.charAt(end - 1) == '/') {
      end--;
    }
    return path.substring(0, end);
  }
}
