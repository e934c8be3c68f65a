package io.binnacle.testing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Damages a chosen entry in the Raft log of a data directory. */
public final class RaftLogDamage {
  private RaftLogDamage() {}

  /** Changes a bit of an ASCII text in the open log file, and returns that file. */
  public static Path changeBit(Path data, String text) throws IOException {
    Path log;
    try (Stream<Path> files = Files.walk(data.resolve("store/log"))) {
      log =
          files
              .filter(file -> String.valueOf(file.getFileName()).startsWith("log_inprogress_"))
              .findFirst()
              .orElseThrow();
    }
    int position = Files.readString(log, StandardCharsets.ISO_8859_1).indexOf(text);
    if (position < 0) {
      throw new AssertionError(log + " does not contain " + text);
    }
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      file.seek(position);
      file.write(text.charAt(0) ^ 1);
    }
    return log;
  }
}
