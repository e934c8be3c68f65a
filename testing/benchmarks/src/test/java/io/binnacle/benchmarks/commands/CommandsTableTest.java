package io.binnacle.benchmarks.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.benchmarks.commands.CommandsTable.Size;
import org.junit.jupiter.api.Test;

class CommandsTableTest {
  @Test
  void slowestCommandComesFirstAndSteepGrowthIsFlagged() {
    CommandsTable table = new CommandsTable();
    table.add("version", Size.SMALL, /* isPeer= */ false, new CommandTime(0.2, 0.3));
    table.add("backup", Size.SMALL, /* isPeer= */ false, new CommandTime(0.5, 1));
    table.add("backup", Size.LARGE, /* isPeer= */ false, new CommandTime(8, 9));
    table.add("backup", Size.LARGE, /* isPeer= */ true, new CommandTime(2, 3));

    assertThat(table.lines().subList(2, 4))
        .containsExactly(
            "| backup | 8.00 | 9.00 | 2.00 | 3.00 | 4.00 | 0.50 | 16.0 times |",
            "| version | 0.20 | 0.30 |  |  |  |  |  |");
  }
}
