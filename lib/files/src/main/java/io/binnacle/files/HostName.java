package io.binnacle.files;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/// The name of this machine. Java's own method fails for a name that does not resolve, so on Linux,
/// where servers of one cluster need different names, the kernel is asked instead.
public final class HostName {
  private static final String NAME = read(Path.of("/proc/sys/kernel/hostname"));

  private HostName() {}

  /// Returns the name at the time of the first call.
  public static String get() {
    return NAME;
  }

  static String read(Path kernelFile) {
    try {
      return Files.exists(kernelFile)
          ? Files.readString(kernelFile).strip()
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException unknown) {
      return "localhost";
    }
  }
}
