package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Warns of files with conflicting paths in the same volume. Pure.
final class VolumePathConflictWarnings {
  private VolumePathConflictWarnings() {}

  /// A file, or a directory of files.
  ///
  /// @param source where the file comes from, as warnings print it; empty if the warning already
  ///   names it
  private record VolumeFile(String path, String source) {
    VolumeFile {
      path = withoutSlashes(path);
    }

    @Override
    public String toString() {
      return quoted(path) + (source.isEmpty() ? "" : " (" + source + ")");
    }
  }

  /// The files of one volume. Confined to one thread.
  private static final class VolumeFiles {
    private final List<VolumeFile> added = new ArrayList<>();
    private final PathOverlaps overlaps;

    /// @param files all that will be added
    VolumeFiles(Stream<VolumeFile> files) {
      overlaps = new PathOverlaps(files.map(VolumeFile::path).toList());
    }

    /// Returns the files added before that conflict with this one, in order.
    List<VolumeFile> add(VolumeFile file) {
      List<Integer> others = overlaps.add(file.path(), added.size());
      added.add(file);
      return others.stream().map(added::get).toList();
    }
  }

  private static String quoted(String text) {
    return "\"" + text + "\"";
  }

  static void check(List<ValidatedField> volumes, WarningList warnings) {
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
      String volume, String sourceName, ValidatedField source, WarningList warnings) {
    if (source.field("items").size() > 1) {
      List<VolumeFile> files = itemFiles(source, "");
      addWarnings(volume, sourceName, new VolumeFiles(files.stream()), files, warnings);
    }
  }

  private static List<VolumeFile> itemFiles(ValidatedField source, String sourceName) {
    return source.field("items").items().stream()
        .map(item -> new VolumeFile(item.field("path").text(), sourceName))
        .toList();
  }

  private static void checkProjected(
      String volume, ValidatedField projected, WarningList warnings) {
    List<ValidatedField> sources = projected.field("sources").items();
    List<List<VolumeFile>> files =
        sources.stream().map(VolumePathConflictWarnings::filesOf).toList();
    VolumeFiles checked = new VolumeFiles(files.stream().flatMap(List::stream));
    for (int i = 0; i < sources.size(); i++) {
      if (sources.get(i).object().isEmpty()) {
        warnings.add("volume " + quoted(volume) + " (Projected) has no sources provided");
        continue;
      }
      addWarnings(volume, "Projected", checked, files.get(i), warnings);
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
      VolumeFiles checked,
      List<VolumeFile> files,
      WarningList warnings) {
    for (int i = 0; i < files.size() && warnings.hasRoom(); i++) {
      VolumeFile file = files.get(i);
      for (VolumeFile other : checked.add(file)) {
        if (!warnings.hasRoom()) {
          return;
        }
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
