package io.binnacle.files;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/// Who may read a file or a directory; only the owner may write it. Has no effect on file systems
/// without POSIX permissions.
public enum ReadAccess {
  OWNER("rw-------", "rwx------"),
  EVERYBODY("rw-r--r--", "rwxr-xr-x");

  /// Whether the file system has owners and permissions, unlike that of Windows.
  static final boolean HAS_POSIX_PERMISSIONS =
      FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

  private final String filePermissions;
  private final String directoryPermissions;

  ReadAccess(String filePermissions, String directoryPermissions) {
    this.filePermissions = filePermissions;
    this.directoryPermissions = directoryPermissions;
  }

  FileAttribute<?>[] fileAttributes() {
    return attributes(filePermissions);
  }

  FileAttribute<?>[] directoryAttributes() {
    return attributes(directoryPermissions);
  }

  private static FileAttribute<?>[] attributes(String permissions) {
    return HAS_POSIX_PERMISSIONS
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  /// Sets the permissions of a file that was created for its owner only, whatever the umask of the
  /// process is.
  void applyTo(Path path) throws IOException {
    if (HAS_POSIX_PERMISSIONS && this != OWNER) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(filePermissions));
    }
  }
}
