package io.binnacle.dashboard.lists;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A cell of kubectl's table in a form that does not change with time, so that it can be cached.
///
/// @param text the whole text, or the part before the age
/// @param since the moment whose age the cell shows, as in `5m` or `3 (5m ago)`
/// @param afterAge the rest of the text
record TableCell(String text, Optional<Instant> since, String afterAge) {
  /// The API's limit for the message of an Event.
  static final int MAX_LENGTH = 1024;

  /// Stands for an age in what a printer returns. An object that imitates it changes only its own
  /// cell.
  private static final Pattern AGE = Pattern.compile("\0(-?\\d{1,12})\0");

  static TableCell of(String text) {
    return new TableCell(Excerpt.of(text, MAX_LENGTH), Optional.empty(), "");
  }

  /// Returns a cell for each of the printer's columns.
  static List<TableCell> print(TablePrinter printer, ObjectValue object) {
    // As the only item of a list, because a single StorageClass is not marked as the default.
    return printer
        .inList(Stream.of(object))
        .cellPrinter()
        .cells(new PrintedObject(object, TableCell::markAge))
        .stream()
        .map(TableCell::parse)
        .toList();
  }

  private static String markAge(Instant moment) {
    return "\0" + moment.getEpochSecond() + "\0";
  }

  private static TableCell parse(Value printed) {
    TableCell cell =
        of(
            switch (printed) {
              case TextValue value -> value.text();
              case NullValue _ -> "";
              default -> JsonWriter.text(printed);
            });
    if (cell.text.indexOf('\0') < 0) {
      return cell;
    }
    Matcher age = AGE.matcher(cell.text);
    return age.find()
        ? new TableCell(
            cell.text.substring(0, age.start()),
            Optional.of(Instant.ofEpochSecond(Long.parseLong(age.group(1)))),
            cell.text.substring(age.end()))
        : cell;
  }

  /// Returns what kubectl prints at this time.
  String at(Instant now) {
    return since
        .map(moment -> text + HumanDuration.format(Duration.between(moment, now)) + afterAge)
        .orElse(text);
  }
}
