package io.binnacle.dashboard.lists;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.table.Column;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SortKeyTest {
  private static final Instant NOW = Instant.parse("2026-03-02T09:00:00Z");

  private static List<TableCell> sorted(List<TableCell> cells, boolean isDescending) {
    return cells.stream()
        .sorted(Comparator.comparing(cell -> SortKey.of(cell).at(NOW), SortKey.order(isDescending)))
        .toList();
  }

  private static List<TableCell> cells(String texts) {
    return Stream.of(texts.split("\\|", -1)).map(TableCell::of).toList();
  }

  private static TableCell age(String before, String timestamp, String after) {
    TablePrinter printer =
        new TablePrinter(
            List.of(Column.NAME), o -> PrintedObject.row(before + o.since("time") + after));
    return TableCell.print(printer, ObjectValue.of("time", Value.of(timestamp))).getFirst();
  }

  private static String ago(Duration duration) {
    return NOW.minus(duration).toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-3|0|0.5|2|10|1.0E10",
        "900us|250ms|45s|119s|3m20s|5m|90m|3h|1d2h|1.5d|300d|2y|2y5d|2027y",
        "900n|5m|500m|1|1500m|2|1k",
        "1000|1Ki|512Mi|1G|1Gi|2Ti",
        "9%|10%|100%",
        "0|2 (9m ago)|10 (5s ago)",
        "0/3|0/10|1/3|1/2|9/10|0/0|1/1|3/3",
        "9.0.0.1|10.0.0.2|10.0.0.10|10.0.1.1",
        "10.0.2.0/24|10.0.10.0/24",
        "fd00::9|fd00::a|fd00::10|fd00::1:0|fd00:1::/64",
        "web|web-2|Web-9|web-010|web-11|web-a|worker",
        "v1.9.0|v1.10.0",
        "80/TCP|443/TCP|8080/TCP",
        "7|seven"
      })
  void cellsAreOrderedByMeaning(String ascending) {
    List<TableCell> cells = cells(ascending);
    assertThat(sorted(cells.reversed(), false)).isEqualTo(cells);
    assertThat(sorted(cells, true)).isEqualTo(cells.reversed());
  }

  @ParameterizedTest
  @CsvSource({
    "Version, '', 1.9|1.9.1|1.10|1.28|<none>",
    "Engine, .spec.engineVersion, 1.9|1.10",
    "Ratio, '', 1.10|1.28|1.9"
  })
  void theColumnTellsVersionsFromNumbers(String name, String description, String ascending) {
    Column printed = new Column(name, "string", "", 0, description);
    ListColumn column =
        new ListColumn(name.toLowerCase(Locale.ROOT), printed, ListColumn.Role.OTHER, false, 1);
    List<TableCell> cells = cells(ascending);
    assertThat(
            cells.reversed().stream()
                .sorted(Comparator.comparing(column::sortKey, SortKey.order(false))))
        .isEqualTo(cells);
  }

  @Test
  void missingValuesAreLastInBothDirections() {
    List<TableCell> cells = cells("<none>|a||b");
    assertThat(sorted(cells, false)).isEqualTo(cells("a|b|<none>|"));
    assertThat(sorted(cells, true)).isEqualTo(cells("b|a|<none>|"));
  }

  @Test
  void agesAreOrderedMorePreciselyThanTheyArePrinted() {
    TableCell newer = age("", ago(Duration.ofDays(30)), "");
    TableCell older = age("", ago(Duration.ofDays(30).plusSeconds(1)), "");
    assertThat(newer.at(NOW)).isEqualTo(older.at(NOW)).isEqualTo("30d");
    assertThat(sorted(List.of(older, newer), false)).containsExactly(newer, older);
  }

  @Test
  void agesAreComparedWithDurations() {
    List<TableCell> cells =
        List.of(TableCell.of("45s"), age("", ago(Duration.ofMinutes(3)), ""), TableCell.of("5m"));
    assertThat(sorted(cells.reversed(), false)).isEqualTo(cells);
  }

  @Test
  void anAgeWithinACellGrowsAndDoesNotDecideTheOrder() {
    TableCell few = age("3 (", ago(Duration.ofMinutes(5)), " ago)");
    TableCell many = age("12 (", ago(Duration.ofSeconds(1)), " ago)");
    assertThat(few.at(NOW.plusSeconds(20))).isEqualTo("3 (5m20s ago)");
    assertThat(sorted(List.of(many, few), false)).containsExactly(few, many);
  }

  @Test
  void anyTextHasAKey() {
    String digits = "9".repeat(100_000);
    for (String text : List.of(digits, "1e" + digits, "1s".repeat(100_000), "9/", ":", "\0", " ")) {
      assertThat(SortKey.of(TableCell.of(text)).text()).hasSizeLessThan(1000);
    }
  }

  @Test
  void theFirstAndLastDatesHaveAges() {
    assertThat(age("", "0000-01-01T00:00:00Z", "").at(NOW)).isEqualTo("2027y");
    assertThat(age("", "9999-12-31T23:59:59Z", "").at(NOW)).isEqualTo("<invalid>");
  }
}
