package io.binnacle.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Tier;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Python receives the notifications, since Java cannot open such a socket.
@Tag(Tier.FULL)
class SystemdNotifierTest {
  private static final String RECEIVER =
      """
      import socket, sys
      receiver = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
      receiver.settimeout(120)
      receiver.bind(sys.argv[1].replace("@", chr(0)))
      print("bound", flush=True)
      for _ in range(2):
          print(receiver.recv(100).decode())
      """;

  @ParameterizedTest
  @ValueSource(strings = {"", "@"})
  void reportsReadinessAndThenKeepAlives(String prefix, @TempDir Path folder) throws Exception {
    String socket = prefix + folder.resolve("notify");
    Process receiver =
        new ProcessBuilder("python3", "-c", RECEIVER, socket).redirectErrorStream(true).start();
    try (BufferedReader output = receiver.inputReader(StandardCharsets.UTF_8)) {
      assertThat(output.readLine()).isEqualTo("bound");

      SystemdNotifier.reportReady(Map.of("NOTIFY_SOCKET", socket, "WATCHDOG_USEC", "60000000"));

      assertThat(output.lines()).containsExactly("READY=1", "WATCHDOG=1");
    } finally {
      receiver.destroy();
    }
  }
}
