package io.binnacle.cli.commandline;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.command.CommandRun;
import io.binnacle.cli.commandline.CommandDefinition.Example;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.Topic;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HelpTest {
  private static final int SCREEN_LINES = 45;
  private static final int ROOT_LINES = 57;
  private static final int SCREEN_COLUMNS = 100;

  @TempDir private Path folder;

  @Test
  void everyHelpFitsOneScreen() {
    for (CommandHelp command : AllCommands.list()) {
      assertThat(HelpScreen.brief(command).lines())
          .as(command.path())
          .hasSizeLessThanOrEqualTo(command.isRoot() ? ROOT_LINES : SCREEN_LINES)
          .allMatch(line -> line.length() <= SCREEN_COLUMNS)
          .anyMatch(line -> line.startsWith("Usage:"))
          .contains("Examples:")
          .last()
          .asString()
          .contains("--help-all");
      assertThat(HelpScreen.complete(command).lines())
          .as(command.path())
          .allMatch(line -> line.length() <= SCREEN_COLUMNS);
    }
  }

  @Test
  void everyCommandIsListedUnderOneHeading() {
    CommandHelp root =
        AllCommands.list().stream().filter(CommandHelp::isRoot).findAny().orElseThrow();

    assertThat(root.ownSections())
        .flatMap(HelpSection::entries)
        .containsExactlyInAnyOrderElementsOf(
            root.subcommands().stream().map(CommandHelp::summary).toList());
  }

  @Test
  void everyExampleIsAValidCallOfItsCommand() throws Exception {
    CommandParser parser =
        new CommandParser(
            new CommandEnvironment(System.out, System.err, Map.of(), folder),
            AllCommands.NO_SERVER);
    for (CommandHelp command : AllCommands.list()) {
      assertThat(command.definition().examples()).as(command.path()).hasSizeBetween(1, 2);
      for (Example example : command.definition().examples()) {
        assertThat(example.line()).contains(command.path());
        List<List<String>> calls = ShellScript.callsIn(example.line());
        assertThat(calls).as(example.line()).hasSize(1);
        Invocation invocation = parser.parse(calls.getFirst().toArray(String[]::new)).orElseThrow();
        // Fails if a flag has an invalid value.
        Configuration _ =
            Configuration.of(invocation.settings().values(), Map.of(), Optional.empty());
      }
    }
  }

  @Test
  void helpAllListsEveryFlagByTopic() {
    CommandRun help = CommandRun.of(folder, "--help-all");
    assertThat(help.status()).isZero();
    assertThat(help.out())
        .contains(Setting.values().stream().map(each -> "  " + HelpEntry.of(each).term()).toList())
        .containsSubsequence(Stream.of(Topic.values()).map(each -> each.title() + ":").toList());
  }

  @Test
  void helpAllAddsTheUncommonFlagsOfACommand() {
    assertThat(CommandRun.of(folder, "dev", "--help").out()).doesNotContain("--oidc-client-id");
    assertThat(CommandRun.of(folder, "dev", "--help-all").out())
        .contains("--oidc-client-id")
        .doesNotContain("--join");
  }

  @Test
  void helpAllNeedsNoArgumentsAndRunsNothing() {
    CommandRun backup = CommandRun.of(folder, "backup", "--help-all");
    assertThat(backup.status()).as(backup.err()).isZero();
    assertThat(backup.out()).contains("binnacle backup FILE [FLAGS]");
    assertThat(CommandRun.of(folder, "member", "--help-all", "remove", "n"))
        .isEqualTo(CommandRun.of(folder, "member", "--help-all"));
  }
}
