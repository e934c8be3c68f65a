package io.binnacle.apis.golden;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// The kube-apiserver responses recorded in `testing/compatibility/golden`.
public final class RecordedAnswers {
  private static final Path DIRECTORY = Checkout.resolve("testing/compatibility/golden");

  private RecordedAnswers() {}

  /// Returns the cases of a file, with `u` in place of the random suffix `{u}`.
  ///
  /// @param file e.g. `tables.jsonl`
  public static Stream<ObjectValue> of(String file) throws IOException {
    return Files.readAllLines(DIRECTORY.resolve(file)).stream()
        .map(line -> line.replace("{u}", "u"))
        .map(line -> JsonReader.readStored(line.getBytes(StandardCharsets.UTF_8)));
  }
}
