package io.binnacle.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/// Records which files and directories this process forces to the disk.
public final class ForcedFiles implements AutoCloseable {
  private final Recording recording = new Recording();

  public ForcedFiles() {
    recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
    recording.start();
  }

  /// Returns the paths at or below a directory, in the order in which they were forced.
  public List<Path> in(Path directory) throws IOException {
    Path events = Files.createTempFile("forced", ".jfr");
    try {
      recording.dump(events);
      return RecordingFile.readAllEvents(events).stream()
          .filter(event -> event.getEventType().getName().equals("jdk.FileForce"))
          .sorted(Comparator.comparing(RecordedEvent::getStartTime))
          .flatMap(event -> Stream.ofNullable(event.getString("path")))
          .map(path -> Path.of(path).normalize())
          .filter(path -> path.startsWith(directory))
          .toList();
    } finally {
      Files.delete(events);
    }
  }

  @Override
  public void close() {
    recording.close();
  }
}
