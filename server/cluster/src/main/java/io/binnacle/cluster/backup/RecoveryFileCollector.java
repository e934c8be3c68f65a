package io.binnacle.cluster.backup;

import io.binnacle.files.DurableDirectory;
import io.binnacle.files.FileErrors;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Reads the [RecoveryFiles] of a data directory. They come only from the file system and never
/// over the API, so that no API permission gives access to the cluster's keys.
///
/// A file that cannot be included is reported and left out, so that it prevents the backup only if
/// the source's check requires it.
public final class RecoveryFileCollector {
  private static final int MAX_TOTAL_BYTES = 16 << 20;
  private static final int MAX_FILE_BYTES = 4 << 20;
  private static final int MAX_READS = 5;

  private final Map<String, Bytes> files = new TreeMap<>();
  private final List<String> skipped = new ArrayList<>();
  private final Predicate<Path> isAllowed;
  private int totalBytes;

  /// @param skipped the files that are left out, each as `PATH: REASON`
  public record Result(RecoveryFiles files, List<String> skipped) {}

  private RecoveryFileCollector(Predicate<Path> isAllowed) {
    this.isAllowed = isAllowed;
  }

  /// Reads until two results are equal, since a renewal or rotation may be replacing the files.
  ///
  /// @throws IOException also if the source's check finds a problem
  public static Result collect(RecoveryFileSource source) throws IOException {
    Path data = source.data();
    Result previous = new RecoveryFileCollector(source.isAllowed()).read(data);
    for (int i = 1; i < MAX_READS; i++) {
      Result current = new RecoveryFileCollector(source.isAllowed()).read(data);
      if (current.equals(previous)) {
        requireUsable(current, source);
        return current;
      }
      previous = current;
    }
    throw new IOException("the keys in " + data + " keep changing; try again");
  }

  private static void requireUsable(Result result, RecoveryFileSource source) throws IOException {
    List<String> problems = source.check().apply(result.files());
    if (!problems.isEmpty()) {
      throw new IOException(
          "a server could not start from this backup: " + String.join("; ", problems));
    }
  }

  private Result read(Path data) {
    add(RecoveryFiles.PKI, data.resolve(RecoveryFiles.PKI));
    Optional<RecordedSettings> settings = Optional.empty();
    try {
      settings = RecordedSettings.read(data);
      if (settings.isEmpty()) {
        skipped.add(data.resolve(RecordedSettings.FILE) + ": no such file; restart the server");
      }
    } catch (IOException e) {
      skipped.add(data.resolve(RecordedSettings.FILE) + ": " + FileErrors.reason(e));
    }
    settings.ifPresent(found -> found.files().forEach((name, path) -> add(name, Path.of(path))));
    return new Result(new RecoveryFiles(files, settings), List.copyOf(skipped));
  }

  /// Adds a file or a directory. Follows links, whose loops end at the depth that names allow.
  private void add(String name, Path path) {
    try {
      if (!name.equals(RecoveryFiles.PKI) && !RecoveryFiles.isAllowedName(name)) {
        skipped.add(path + ": the name has unsupported characters or is too long");
      } else if (Files.exists(path) && !isAllowed.test(path)) {
        skipped.add(
            path
                + ": it is outside the data directory, which another user can modify; run the"
                + " command as that user, or with the server's --config or flags");
      } else if (Files.isDirectory(path)) {
        for (Path child : DurableDirectory.list(path)) {
          String childName = child.getFileName().toString();
          // Hidden and unfinished files are not in use.
          if (!childName.startsWith(".") && !childName.endsWith(".new")) {
            add(name + "/" + childName, child);
          }
        }
      } else if (Files.isRegularFile(path) && !name.equals(RecoveryFiles.PKI)) {
        addFile(name, path);
      } else {
        skipped.add(path + (Files.exists(path) ? ": not a regular file" : ": no such file"));
      }
    } catch (IOException e) {
      skipped.add(path + ": " + FileErrors.reason(e));
    }
  }

  private void addFile(String name, Path file) throws IOException {
    int limit = Math.min(MAX_FILE_BYTES, MAX_TOTAL_BYTES - totalBytes);
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(limit + 1);
      if (content.length > limit) {
        skipped.add(file + ": exceeds the limit of 4 MiB per file and 16 MiB in total");
      } else {
        files.put(name, Bytes.wrap(content));
        totalBytes += content.length;
      }
    }
  }
}
