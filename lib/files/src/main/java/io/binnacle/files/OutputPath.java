package io.binnacle.files;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// What a path that the user specified for output refers to. Only the target of a [Type#FILE] may
/// be renamed or replaced.
///
/// @param links the symlinks that lead to the target, without those among its parent directories
/// @param target the absolute path of what is written, which need not exist
public record OutputPath(Type type, List<Path> links, Path target) {
  /// Linux's limit.
  private static final int MAX_LINKS = 40;

  /// The directories with the open file descriptors of a process, on Linux and on macOS.
  private static final Pattern DESCRIPTORS = Pattern.compile("/proc/\\d+(/task/\\d+)?/fd|/dev/fd");

  private static final Path OWN_DESCRIPTORS = Path.of("/dev/fd");

  /// The types of output.
  public enum Type {
    /// A regular file, or a name that does not exist yet.
    FILE,
    /// A device, a pipe, or an open file descriptor such as `/dev/fd/3`.
    STREAM,
    /// The standard output of this process, whatever it is redirected to.
    STANDARD_OUTPUT
  }

  public OutputPath {
    links = List.copyOf(links);
  }

  /// Follows symlinks, including one whose target does not exist yet.
  ///
  /// @throws IOException if the path is a directory, or its parent directory does not exist
  public static OutputPath resolve(Path path) throws IOException {
    List<Path> links = new ArrayList<>();
    Path next = path.toAbsolutePath();
    while (links.size() <= MAX_LINKS) {
      if (Files.isDirectory(next)) {
        throw new FileSystemException(path.toString(), null, "it is a directory");
      }
      Path directory = DurableDirectory.parentOf(next).toRealPath();
      Path current = directory.resolve(next.getFileName());
      if (DESCRIPTORS.matcher(directory.toString()).matches()) {
        return new OutputPath(typeOfDescriptor(current), links, current);
      }
      if (!Files.isSymbolicLink(current)) {
        boolean isSpecial = Files.exists(current) && !Files.isRegularFile(current);
        return new OutputPath(isSpecial ? Type.STREAM : Type.FILE, links, current);
      }
      links.add(current);
      next = directory.resolve(Files.readSymbolicLink(current));
    }
    throw new FileSystemException(path.toString(), null, "too many levels of symbolic links");
  }

  private static Type typeOfDescriptor(Path descriptor) throws IOException {
    // Linux would reopen the file for writing. A descriptor that the shell did not open can be one
    // of the JVM's own, such as that of the jar.
    if (!Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
        .contains(PosixFilePermission.OWNER_WRITE)) {
      throw new FileSystemException(
          descriptor.toString(), null, "the file descriptor is not open for writing");
    }
    return Files.isDirectory(OWN_DESCRIPTORS)
            && descriptor.equals(OWN_DESCRIPTORS.toRealPath().resolve("1"))
        ? Type.STANDARD_OUTPUT
        : Type.STREAM;
  }
}
