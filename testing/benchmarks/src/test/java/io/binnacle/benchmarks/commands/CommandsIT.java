package io.binnacle.benchmarks.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the commands for a server on a small store, without upstream, which takes long to build.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class CommandsIT {
  @Test
  void everyCommandSucceedsAndHasARow() throws Exception {
    List<String> table = new ArrayList<>();
    CommandsBenchmark.Options options =
        CommandsBenchmark.Options.parse(
            "--jar", System.getProperty("binnacle.jar"),
            "--only", "data,server",
            "--data", "1Mi",
            "--runs", "1");

    boolean succeeded = CommandsBenchmark.run(options, table::add);

    assertThat(succeeded).isTrue();
    assertThat(options.parts())
        .flatMap(CommandGroup::commands)
        .allMatch(
            command ->
                table.stream().anyMatch(row -> row.startsWith("| " + command.name() + " | ")));
  }
}
