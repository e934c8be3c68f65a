package io.binnacle.files;

import io.binnacle.apimachinery.hash.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Hashes files, and reads one again only if its attributes have changed. Not thread-safe.
final class FileDigests {
  /// Unlike the modification time, no program can set `ctime`.
  private static final String ATTRIBUTES = "unix:dev,ino,size,ctime";

  /// A network file system can report old attributes until a file is opened.
  private static final int CHECKS_PER_READ = 60;

  private static final Known UNKNOWN = new Known(FileStamp.NONE, "");

  private Map<Path, Known> known = Map.of();
  private int checks;

  private record Known(FileStamp stamp, String digest) {}

  /// Returns a text that changes with the content of the files.
  String of(List<Path> files) {
    boolean readsAll = ++checks % CHECKS_PER_READ == 0;
    Map<Path, Known> next = new LinkedHashMap<>();
    files.forEach(file -> next.put(file, check(file, readsAll)));
    known = next;
    return next.values().stream().map(Known::digest).collect(Collectors.joining(","));
  }

  private Known check(Path file, boolean mustRead) {
    Map<String, Object> attributes = attributes(file);
    Known last = known.getOrDefault(file, UNKNOWN);
    if (last.stamp().isCurrent(attributes) && !mustRead) {
      return last;
    }
    FileStamp stamp =
        attributes.isEmpty() ? FileStamp.NONE : last.stamp().next(attributes, System.nanoTime());
    return new Known(stamp, HexFormat.of().formatHex(Sha256.newDigest().digest(content(file))));
  }

  /// Returns no attributes if there are none that prove anything.
  private static Map<String, Object> attributes(Path file) {
    try {
      return file.getFileSystem().supportedFileAttributeViews().contains("unix")
          ? Files.readAttributes(file, ATTRIBUTES)
          : Map.of();
    } catch (IOException unreadable) {
      return Map.of();
    }
  }

  /// Returns the content of a file, or the reason why it cannot be read. A pipe can be read only
  /// once, so that is left to the loader.
  private static byte[] content(Path file) {
    try {
      return Files.exists(file) && !Files.isRegularFile(file)
          ? new byte[0]
          : Files.readAllBytes(file);
    } catch (IOException e) {
      return FileErrors.reason(e).getBytes(StandardCharsets.UTF_8);
    }
  }
}
