package io.binnacle.backend.raft.peer.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads log files without entries. [LogRepairTest] has the logs of real members.
class LogFileTest {
  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  private static final int LENGTH = 10_000;
  private static final LogFile.Extent NO_ENTRIES = new LogFile.Extent(0, 0, 0);

  @TempDir Path directory;

  @Test
  void zerosAfterTheHeaderAreIntact() throws IOException {
    assertThat(examine(Arrays.copyOf(HEADER, LENGTH)))
        .isEqualTo(new LogFile.IntactFile(NO_ENTRIES));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4096, LENGTH})
  void aFileOfOnlyZerosIsTorn(int length) throws IOException {
    assertThat(examine(new byte[length])).isEqualTo(new LogFile.TornFile(0, NO_ENTRIES));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4096, 4097, 8192, 8193, LENGTH - 8})
  void anyOtherByteAmongTheZerosIsNoticed(int distanceFromEnd) throws IOException {
    byte[] bytes = Arrays.copyOf(HEADER, LENGTH);
    bytes[LENGTH - distanceFromEnd] = 1;

    assertThat(examine(bytes)).isNotInstanceOf(LogFile.IntactFile.class);
  }

  @Test
  void aReusedBufferHasOnlyTheNewFile() throws IOException {
    try (FileBuffer buffer = new FileBuffer()) {
      for (int length : new int[] {10, 100, 20, 0}) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) length);

        assertThat(buffer.read(Files.write(directory.resolve("file"), bytes)))
            .isEqualTo(ByteBuffer.wrap(bytes));
      }
    }
  }

  private LogFile.Finding examine(byte[] bytes) throws IOException {
    Path file = Files.write(directory.resolve("log_inprogress_0"), bytes);
    try (FileBuffer buffer = new FileBuffer()) {
      return LogFile.of(file).orElseThrow().examine(buffer);
    }
  }
}
