package io.binnacle.testing;

import java.util.List;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Damages a chosen entry in the Raft log of a data directory. */
public final class RaftLogDamage {
  private RaftLogDamage() {}

  /**
   * Changes a bit of an ASCII text in the log file that has it, and returns that file. Even a
   * recent entry may be in a closed file: a long pause of the JVM causes an election, which starts
   * a new one.
   */
  public static Path changeBit(Path data, String text) throws IOException {
    List<Path> logs;
    try (Stream<Path> files = Files.walk(data.resolve("store/log"))) {
      logs = files.filter(file -> String.valueOf(file.getFileName()).startsWith("log_")).toList();
    }
    for (Path log : logs) {
      int position = Files.readString(log, StandardCharsets.ISO_8859_1).indexOf(text);
      if (position >= 0) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
          file.seek(position);
          file.write(text.charAt(0) ^ 1);
        }
        return log;
      }
    }
    throw new AssertionError("none of " + logs + " contains " + text);
  }
}
