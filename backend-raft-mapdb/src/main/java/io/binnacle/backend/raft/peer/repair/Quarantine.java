package io.binnacle.backend.raft.peer.repair;

import io.binnacle.apimachinery.storage.DirectorySize;
import io.binnacle.backend.raft.peer.log.FileBuffer;
import io.binnacle.backend.raft.peer.log.FileCorruption;
import io.binnacle.backend.raft.peer.log.FileProblems;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.Fsync;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.storage.FileProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps damaged files for the administrator, who deletes them. Each has a directory of its own,
/// with a note of two lines: its former path, and the damage. A failing disk causes damage again
/// and again, so only the newest files are kept. Thread-safe.
public final class Quarantine {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final String NOTE = "reason.txt";
  static final int MAX_INCIDENTS = 20;

  /// The newest file is kept even if it is larger.
  static final long MAX_BYTES = 256 << 20;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Path directory;
  private final FileProblems problems;
  private final InstantSource clock;
  private volatile List<FileProblem> kept = List.of();

  /// @param member the member's directory
  public Quarantine(Path member, FileProblems problems, InstantSource clock) {
    this.directory = member.resolve("damaged");
    this.problems = problems;
    this.clock = clock;
  }

  /// Reports a damaged file and keeps it. It also stays in its place until the repair replaces it.
  ///
  /// @param remedy how it is being repaired
  void setAside(FileCorruption damage, String remedy) {
    Path file = damage.file();
    String description = damage.damage() + "; " + remedy;
    if (problems.isReported(file, description)) {
      return; // The last repair has failed.
    }
    problems.report(file, description);
    try {
      DurableDirectory.make(directory, ReadAccess.OWNER);
      Path incident = Files.createTempDirectory(directory, TIME.format(clock.instant()) + "-");
      DurableFile.writePrivate(incident.resolve(NOTE), file + "\n" + damage.damage() + "\n");
      if (Files.isRegularFile(file)) {
        linkOrCopy(file, incident.resolve(file.getFileName()));
        Fsync.force(incident);
      }
      deleteOldest(incident);
      Fsync.force(directory);
      refresh();
    } catch (IOException e) {
      // The repair matters more.
      LOG.atWarn()
          .setCause(e)
          .addKeyValue("file", file)
          .log("cannot keep a copy of a damaged file; repairing it anyway");
    }
  }

  private void deleteOldest(Path newest) throws IOException {
    long bytes = DirectorySize.of(newest);
    int count = 1;
    for (Path incident : incidents()) {
      if (incident.equals(newest)) {
        continue;
      }
      count++;
      bytes += DirectorySize.of(incident);
      if (count > MAX_INCIDENTS) {
        DurableDirectory.deleteTree(incident);
      } else if (bytes > MAX_BYTES) {
        deleteCopy(incident);
      }
    }
  }

  /// Makes space, and keeps only the notes.
  void deleteCopies() throws IOException {
    for (Path incident : incidents()) {
      deleteCopy(incident);
    }
  }

  private static void deleteCopy(Path incident) throws IOException {
    for (Path file : DurableDirectory.list(incident)) {
      if (!file.endsWith(NOTE)) {
        DurableDirectory.deleteTree(file);
        LOG.atInfo()
            .addKeyValue("file", file)
            .log("deleted the copy of a damaged file to save space");
      }
    }
  }

  /// Returns the directories of the damaged files, newest first.
  private List<Path> incidents() throws IOException {
    return DurableDirectory.list(directory).reversed().stream()
        .filter(incident -> Files.exists(incident.resolve(NOTE)))
        .toList();
  }

  /// A link needs neither space nor a readable file.
  private static void linkOrCopy(Path file, Path target) throws IOException {
    try {
      Files.createLink(target, file);
    } catch (IOException | UnsupportedOperationException noLinks) {
      Files.copy(file, target);
    }
  }

  void markRepaired(FileCorruption damage) {
    problems.resolve(damage.file());
  }

  /// Reads which files the administrator has not deleted yet.
  void refresh() throws IOException {
    List<FileProblem> found = new ArrayList<>();
    for (Path incident : incidents()) {
      Optional<ByteString> text = FileBuffer.readSmall(incident.resolve(NOTE));
      List<String> note = text.orElse(ByteString.EMPTY).toStringUtf8().lines().toList();
      if (note.size() >= 2) {
        found.add(
            new FileProblem(
                note.get(0),
                note.get(1)
                    + "; find the cause, such as a failing disk, and then delete "
                    + directory,
                /* repaired= */ true));
      }
    }
    kept = List.copyOf(found);
  }

  /// Returns the current problems, and the files that are kept.
  public List<FileProblem> problems() {
    return problems.list(kept);
  }

  public void deleteAll() throws IOException {
    DurableDirectory.deleteTree(directory);
    refresh();
  }
}
