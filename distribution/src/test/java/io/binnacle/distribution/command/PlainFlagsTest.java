package io.binnacle.distribution.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.configuration.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Flags mean the same whether or not picocli reads them.
class PlainFlagsTest {
  private static List<String> words(String line) {
    return line.isEmpty() ? List.of() : List.of(line.split(" ", -1));
  }

  private static void assertReadAsByTheParser(List<String> flags) throws Exception {
    CommandParser parser =
        new CommandParser(
            new CommandEnvironment(System.out, System.err, Map.of(), Path.of("")),
            (_, _) -> {
              throw new AssertionError("a server was started");
            });
    for (String command : List.of("dev", "server")) {
      List<String> words = new ArrayList<>(flags);
      words.addFirst(command);
      Invocation parsed = parser.parse(words.toArray(String[]::new)).orElseThrow();
      assertThat(PlainFlags.read(flags)).contains(parsed.settings());
      assertThat(parsed.arguments().values()).as("parameters of " + command).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "--ephemeral",
        "--ephemeral --secure-port 0 --data-dir=data",
        "--ephemeral=false --data-dir server",
        "--ephemeral=perhaps",
        "--data-dir=a=b",
        "--data-dir a=b",
        "--data-dir=\"quoted\"",
        "--data-dir ${user.home}",
        "--controllers a,b --controllers=c --controllers d",
        "--oidc-required-claim a=b,c --oidc-required-claim=d=e"
      })
  void plainFlagsAreRead(String line) throws Exception {
    assertReadAsByTheParser(words(line));
  }

  @Test
  void everySettingIsRead() throws Exception {
    List<String> flags = new ArrayList<>();
    for (Setting setting : Setting.values()) {
      flags.add(setting.flag());
      if (setting.kind() != Setting.Kind.BOOLEAN) {
        flags.add("value of " + setting);
      }
    }
    assertReadAsByTheParser(flags);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--help",
        "--bogus",
        "word",
        "--",
        "@file",
        "--config file",
        "--ephemeral false",
        "--ephemeral --ephemeral",
        "--data-dir",
        "--data-dir=",
        "--data-dir @file",
        "--data-dir --ephemeral",
        "--data-dir=--ephemeral",
        "--data-dir a --data-dir b"
      })
  void allElseIsLeftToTheParser(String line) {
    assertThat(PlainFlags.read(words(line))).isEmpty();
  }
}
