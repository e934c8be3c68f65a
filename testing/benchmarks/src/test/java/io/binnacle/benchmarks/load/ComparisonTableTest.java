package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTableTest {
  private final List<String> lines = new ArrayList<>();
  private final ComparisonTable table = new ComparisonTable(/* hasUpstream= */ true, lines::add);

  @Test
  void printsARowWithTheRatioOfTheMediansWhenBothResultsAreKnown() {
    table.binnacle().add("Get", new Samples(List.of(3.0, 1.0, 2.0)));
    assertThat(lines).hasSize(2);

    table.upstream().add("Get", 8);

    assertThat(lines).endsWith("| Get | 8.00 | 2.00 (1.00 to 3.00) | 0.25 |");
  }

  @Test
  void waitsForTheReleaseAndPrintsBothRatios() {
    List<String> rows = new ArrayList<>();
    ComparisonTable three =
        new ComparisonTable(/* hasUpstream= */ true, /* hasRelease= */ true, rows::add);

    three.upstream().add("Get", 8);
    three.binnacle().add("Get", 2);
    three.release().add("Get", 4);

    assertThat(rows.stream().skip(1))
        .containsExactly("|---|---|---|---|---|---|", "| Get | 8.00 | 4.00 | 2.00 | 0.25 | 0.50 |");
  }

  @Test
  void incompleteResultsHaveNoRatio() {
    table.upstream().add("Delete", 8);
    table.upstream().addText("Bind", "timed out");
    table.binnacle().add("Bind", 2);

    table.close();

    assertThat(lines).endsWith("| Bind | timed out | 2.00 |  |", "| Delete | 8.00 |  |  |");
  }
}
