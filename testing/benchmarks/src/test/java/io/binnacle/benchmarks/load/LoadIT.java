package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A little load on the built jar: every part must work and tell a number, whatever it is.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class LoadIT {

  @Test
  void everyPartTellsANumber() throws Exception {
    LoadOptions little =
        LoadOptions.parse(
            ("--store memory --pods 100 --watchers 10 --warm-up 1 --slice 1 --slices 1 --jar "
                    + System.getProperty("binnacle.jar"))
                .split(" ", -1));

    String[] tables = LoadBenchmark.run(little).split("\n\n", -1);

    assertThat(column(tables[0], 3)).hasSize(16).allMatch(LoadIT::isNumber);
    assertThat(column(tables[1], 4)).hasSize(2).allMatch(LoadIT::isNumber);
  }

  private static Stream<String> column(String table, int number) {
    return table.lines().skip(2).map(row -> row.split(" *\\| *", -1)[number]);
  }

  private static boolean isNumber(String cell) {
    return cell.matches("[0-9.,]+( \\(.*\\))?");
  }
}
