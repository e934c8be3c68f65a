package io.binnacle.controllers.hollownode.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShellLineTest {
  private static final Map<String, String> VARIABLES = Map.of("A", "x y", "?", "3");

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '~',
      value = {
        "echo  a b # ;[echo, a, b]",
        "echo 'a  b' \"c d\"e # ;[echo, a  b, c de]",
        "a; b && c || d # ;[a];[b]&&[c]||[d]",
        "echo $A ${A}z '$A' \"$A\" # ;[echo, x y, x yz, $A, x y]",
        "echo $? $none $ # ;[echo, 3, $]",
        "echo '' a\\ b # ;[echo, , a b]",
      })
  void linesAreSplitAsShellsDo(String line, String commands) {
    assertThat(
            parse(line, name -> VARIABLES.getOrDefault(name, "")).stream()
                .map(command -> command.connector() + command.words())
                .collect(Collectors.joining()))
        .isEqualTo(commands);
  }

  @Test
  void variablesDoNotTakeAllMemory() {
    String value = "x".repeat(1 << 20);
    assertThat(parse("echo" + " $A".repeat(100_000), _ -> value))
        .extracting(ShellLine.Command::words)
        .containsExactly(List.of("echo", value));
  }

  private static List<ShellLine.Command> parse(String text, Function<String, String> variables) {
    return Stream.generate(new ShellLine(text, variables)::next)
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .toList();
  }
}
