package io.binnacle.cluster.formation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where a directory is among the file systems of its machine. This shows that a volume is not
/// mounted: the directory then falls into the file system that has the mount point. A new disk at
/// that mount point changes nothing.
///
/// @param mountPoint that of the directory's file system, with a final slash; empty if unknown
/// @param path that of the directory from the root of its file system, with a final slash. In a
///   container, only this shows the mounts of the host
public record DataVolume(String mountPoint, String path) {
  public static final DataVolume UNKNOWN = new DataVolume("", "");

  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(0[0-7]{2}|134)");
  private static final int ROOT_FIELD = 3;
  private static final int MOUNT_POINT_FIELD = 4;

  /// Returns the place of an existing directory. Only Linux tells it.
  public static DataVolume of(Path directory) {
    try {
      return of(
          directory.toRealPath() + "/",
          new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8));
    } catch (IOException notLinux) {
      return UNKNOWN;
    }
  }

  /// @param directory with a final slash
  /// @param mounts as proc_pid_mountinfo(5) describes them
  static DataVolume of(String directory, String mounts) {
    DataVolume found = UNKNOWN;
    for (String line : mounts.lines().toList()) {
      List<String> fields = List.of(line.split(" ", -1));
      String mountPoint = directoryIn(fields.get(MOUNT_POINT_FIELD));
      // Of two mounts at one point, the later hides the earlier.
      if (directory.startsWith(mountPoint) && mountPoint.length() >= found.mountPoint.length()) {
        String below = directory.substring(mountPoint.length());
        found = new DataVolume(mountPoint, directoryIn(fields.get(ROOT_FIELD)) + below);
      }
    }
    return found;
  }

  private static String directoryIn(String field) {
    String path =
        ESCAPE
            .matcher(field)
            .replaceAll(
                octal ->
                    Matcher.quoteReplacement(
                        Character.toString(Integer.parseInt(octal.group(1), 8))));
    return path.endsWith("/") ? path : path + "/";
  }

  /// Whether the directory that was here is at `now` because this volume is not mounted.
  boolean isMissingAt(DataVolume now) {
    if (equals(UNKNOWN) || now.equals(UNKNOWN)) {
      return false;
    }
    return mountPoint.equals(now.mountPoint)
        ? !now.path.equals(path) && now.path.endsWith(path)
        : mountPoint.startsWith(now.mountPoint);
  }
}
