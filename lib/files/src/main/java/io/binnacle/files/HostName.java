package io.binnacle.files;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The name of this machine, as the kernel has it. Java's own method also resolves the name, which
/// takes seconds if no name server responds, as is common for the `.local` name of a Mac.
public final class HostName {
  private static final String NAME = read(Path.of("/proc/sys/kernel/hostname"));

  private HostName() {}

  /// Returns the name at the time of the first call.
  public static String get() {
    return NAME;
  }

  /// @param kernelFile exists only on Linux
  static String read(Path kernelFile) {
    return fromFile(kernelFile).or(HostName::fromUname).orElseGet(HostName::fromResolver);
  }

  private static Optional<String> fromFile(Path file) {
    try {
      return nonEmpty(Files.readAllBytes(file));
    } catch (IOException notLinux) {
      return Optional.empty();
    }
  }

  /// A native call would make the JVM of a program that embeds the server print a warning.
  private static Optional<String> fromUname() {
    try {
      Process uname =
          new ProcessBuilder("/usr/bin/uname", "-n").redirectError(Redirect.DISCARD).start();
      return nonEmpty(uname.getInputStream().readAllBytes());
    } catch (IOException notUnix) {
      return Optional.empty();
    }
  }

  private static Optional<String> nonEmpty(byte[] line) {
    return Optional.of(new String(line, StandardCharsets.UTF_8).strip())
        .filter(name -> !name.isEmpty());
  }

  private static String fromResolver() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException unknown) {
      return "localhost";
    }
  }
}
