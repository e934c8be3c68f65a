package io.binnacle.distribution.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands mean the same whether or not picocli reads them.
class PlainOperatorCommandsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "status",
        "status -o json --data-dir data",
        "status --data-dir=data -o=json",
        "status --kubeconfig file --output json",
        "member list --output=json",
        "member promote b",
        "member remove b --data-dir data",
        "member move-leader list --data-dir=data",
        "member token",
        "member token --ttl 5m --data-dir data"
      })
  void plainCommandsAreReadAsByTheParser(String line) throws Exception {
    String[] words = line.split(" ", -1);
    CommandParser parser =
        new CommandParser(
            new CommandEnvironment(System.out, System.err, Map.of(), Path.of("")),
            (_, _) -> {
              throw new AssertionError("a server was started");
            });
    Invocation parsed = parser.parse(words).orElseThrow();
    Invocation plain = PlainOperatorCommands.read(List.of(words)).orElseThrow();
    assertThat(plain.settings()).isEqualTo(parsed.settings());
    assertThat(plain.arguments()).isEqualTo(parsed.arguments());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "backup file",
        "member",
        "member ls",
        "member remove",
        "member remove --help",
        "member remove a b",
        "member remove @file",
        "member remove --data-dir data a",
        "status --help",
        "status -o",
        "status -ojson",
        "status -o json -o text",
        "status --data-dir -o json data"
      })
  void allElseIsLeftToTheParser(String line) {
    assertThat(PlainOperatorCommands.read(List.of(line.split(" ", -1)))).isEmpty();
  }
}
