package io.binnacle.controllers.hollownode.reference;

import io.binnacle.controllers.hollownode.reference.VolumeFiles.File;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Volume;
import io.binnacle.views.core.v1.VolumeMount;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The files of a container: `/etc/hostname`, the simulated programs, and those of the volumes that
/// it mounts. Relative paths start at `/`. Immutable.
public final class ContainerFiles {
  /// The files in `/bin`.
  public static final List<String> PROGRAMS =
      List.of(
          "ash bash cat date echo env false hostname ls printenv printf pwd sh sleep true whoami"
              .split(" ", -1));

  private static final long READABLE_BY_ALL = 0004;
  private static final File PROGRAM =
      new File(
          "This program is simulated by a hollow node.\n".getBytes(StandardCharsets.UTF_8),
          READABLE_BY_ALL);

  private final NavigableMap<String, File> files = new TreeMap<>();
  private final Set<String> mountPoints = new HashSet<>();
  private final PodDataLimit limit;
  private final boolean readsAllFiles;

  /// @param atStart the objects when the container started, since a `subPath` gets no updates
  /// @param current the objects now, with the same limit
  /// @throws PodDataLimit.Exceeded if the files are too many or too large
  public ContainerFiles(Pod pod, Container container, PodData atStart, PodData current) {
    this.limit = current.limit();
    // The files belong to root, and the kubelet lets the fsGroup read them.
    this.readsAllFiles =
        isRoot(pod, container) || pod.spec().securityContext().fsGroup().isPresent();
    byte[] hostname = (Environment.hostname(pod) + "\n").getBytes(StandardCharsets.UTF_8);
    files.put("/etc/hostname", new File(hostname, READABLE_BY_ALL));
    PROGRAMS.forEach(name -> files.put("/bin/" + name, PROGRAM));
    Environment environment = new Environment(pod, container, atStart);
    Map<String, Volume> volumes = new HashMap<>();
    pod.spec().volumes().forEach(each -> volumes.put(each.name(), each));
    // Outer mounts come first, since a mount hides what is below its mount point.
    for (VolumeMount mount :
        container.volumeMounts().stream()
            .sorted(Comparator.comparing(ContainerFiles::mountPoint))
            .toList()) {
      String subPath =
          mount.subPathExpr().isEmpty() ? mount.subPath() : environment.expand(mount.subPathExpr());
      Volume volume = volumes.get(mount.name());
      if (volume != null) {
        PodData data = subPath.isEmpty() ? current : atStart;
        mount(new VolumeFiles(pod, volume, data), normalize(subPath), mountPoint(mount));
      }
    }
  }

  private static boolean isRoot(Pod pod, Container container) {
    return container
        .securityContext()
        .runAsUser()
        .or(() -> pod.spec().securityContext().runAsUser())
        .map(user -> user == 0)
        .orElseGet(
            () ->
                !container.securityContext().runAsNonRoot().orElse(false)
                    && !pod.spec().securityContext().runAsNonRoot().orElse(false));
  }

  private static String mountPoint(VolumeMount mount) {
    return normalize(mount.mountPath());
  }

  private void mount(VolumeFiles volume, String subPath, String mountPoint) {
    files.remove(mountPoint);
    // The character after the slash is `0`.
    files.subMap(mountPoint + "/", mountPoint + "0").clear();
    mountPoints.add(mountPoint);
    for (Map.Entry<String, File> file : volume.files().entrySet()) {
      String path = normalize(file.getKey());
      if (isWithin(path, subPath)) {
        limit.spend((long) mountPoint.length() + path.length());
        files.put(mountPoint + path.substring(subPath.length()), file.getValue());
      }
    }
  }

  private static boolean isWithin(String path, String directory) {
    return path.equals(directory) || path.startsWith(directory + "/");
  }

  /// Returns an absolute path without `.`, `..` and a final slash; the root is the empty text.
  private static String normalize(String path) {
    Deque<String> names = new ArrayDeque<>();
    for (String name : path.split("/", -1)) {
      if (name.equals("..")) {
        names.pollLast();
      } else if (!name.isEmpty() && !name.equals(".")) {
        names.add("/" + name);
      }
    }
    return String.join("", names);
  }

  Set<String> mountPoints() {
    return Collections.unmodifiableSet(mountPoints);
  }

  /// Returns the contents of the volumes' files, by path.
  Map<String, byte[]> mounted() {
    Map<String, byte[]> contents = new TreeMap<>();
    for (String mountPoint : mountPoints) {
      files
          .subMap(mountPoint, mountPoint + "0")
          .forEach(
              (path, file) -> {
                if (isWithin(path, mountPoint)) {
                  contents.put(path, file.content());
                }
              });
    }
    return contents;
  }

  public boolean isFile(String path) {
    return files.containsKey(normalize(path));
  }

  /// Returns the content of a file; empty if there is none, or the container's user cannot read it.
  public Optional<byte[]> read(String path) {
    return Optional.ofNullable(files.get(normalize(path)))
        .filter(file -> readsAllFiles || (file.mode() & READABLE_BY_ALL) != 0)
        .map(file -> file.content().clone());
  }

  /// Returns the sorted names in a directory; empty if there is no such directory.
  public Optional<List<String>> list(String path) {
    String directory = normalize(path);
    List<String> names =
        Stream.concat(files.keySet().stream(), mountPoints.stream())
            .filter(each -> each.startsWith(directory + "/"))
            .map(each -> each.substring(directory.length() + 1).split("/", 2)[0])
            .distinct()
            .sorted()
            .toList();
    boolean exists = !names.isEmpty() || (mountPoints.contains(directory) && !isFile(path));
    return exists ? Optional.of(names) : Optional.empty();
  }
}
