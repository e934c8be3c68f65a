package io.binnacle.dashboard.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.json.Json;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Allocations;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevisionTest {
  private static final Revision.Detail ALL = new Revision.Detail(10, 100, SecretDisplay.AS_STORED);

  private static ObjectValue change(String before, String after, Revision.Detail detail) {
    return Json.tree(
        new Revision(2, Optional.of(object(before)), Optional.of(object(after)))
            .report(Optional.empty(), detail));
  }

  private static ObjectValue object(String json) {
    return JsonReader.readStored(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private static String text(ObjectValue revision) {
    return revision.objects("changes").stream()
        .map(
            change ->
                Stream.of("path", "before", "after")
                    .map(name -> change.text(name).orElse("_").replace('\n', ' '))
                    .collect(Collectors.joining(" > ")))
        .collect(Collectors.joining("; "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'a': {'b': 1, 'c': 2}} | {'a': {'b': 3, 'd': 'yes'}} | a.b > 1 > 3; a.d > _ > "yes"; a.c > 2 > _
          {'n': 9007199254740992} | {'n': 9007199254740993} | n > 9007199254740992 > 9007199254740993
          {'m': {'a.b/c': 1}} | {'m': {'a.b/c': 2}} | m["a.b/c"] > 1 > 2
          {'l': [{'name': 'x', 'v': 1}]} | {'l': [{'name': 'w'}, {'name': 'x', 'v': 2}]} | l[name=w] > _ > name: w; l[name=x].v > 1 > 2
          {'l': [{'name': 'x'}, {'name': 'w'}]} | {'l': [{'name': 'w'}, {'name': 'x'}]} | l > - name: x - name: w > - name: w - name: x
          {'l': [{'name': 'x', 'v': 1}, {'name': 'x'}]} | {'l': [{'name': 'x', 'v': 2}, {'name': 'x'}]} | l[0].v > 1 > 2
          {'l': [1]} | {'l': [1, 2]} | l > - 1 > - 1 - 2
          {'a': {}} | {'a': []} | a > {} > []
          {'metadata': {'managedFields': [{}]}} | {'metadata': {}} | ``
          """)
  void reportsTheSmallestChangedFields(String before, String after, String expected) {
    assertThat(text(change(before, after, ALL))).isEqualTo(expected);
  }

  private static List<String> diff(Value before, Value after, Revision.Detail detail) {
    Function<Value, Optional<ObjectValue>> version =
        value -> Optional.of(ObjectValue.of("data", ObjectValue.of("file", value)));
    ShownChange change =
        new Revision(2, version.apply(before), version.apply(after))
            .report(Optional.empty(), detail)
            .changes()
            .getFirst();
    return change
        .diff()
        .orElseGet(() -> List.of(change.before().orElseThrow(), change.after().orElseThrow()));
  }

  private static List<String> diff(String before, String after) {
    return diff(Value.of(before), Value.of(after), ALL);
  }

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(line)
        .collect(Collectors.joining("\n", "", "\n"));
  }

  @Test
  void aLongTextIsComparedBeforeItIsCut() {
    String file = lines(250, number -> "key" + number);
    assertThat(diff(file, file.replace("key2\n", "").replace("key241", "other")))
        .containsExactly(
            " key1",
            "-key2",
            " key3",
            " key4",
            " key5",
            "@line 237",
            " key238",
            " key239",
            " key240",
            "-key241",
            "+other",
            " key242",
            " key243",
            " key244");
    assertThat(
            diff(lines(300, _ -> "same"), lines(300, number -> number == 100 ? "other" : "same")))
        .filteredOn(line -> !line.equals(" same"))
        .containsExactly("@line 97", "-same", "+other");
    assertThat(diff("a\nb\n", "a\nb")).containsExactly(" a", " b", "-");
  }

  @Test
  void aLongLineIsCutAroundItsDifference() {
    String line = "x".repeat(5000) + "%s" + "y".repeat(5000);
    String shown = "…" + "x".repeat(26) + "%s" + "y".repeat(71) + "…";
    assertThat(diff(line.formatted("old"), line.formatted("new")))
        .containsExactly("-" + shown.formatted("old"), "+" + shown.formatted("new"));
  }

  @Test
  void aLongListIsComparedBeforeItIsCut() {
    String list = "{'l': [" + "'item', ".repeat(100) + "'last'%s]}";
    assertThat(
            change(list.formatted(""), list.formatted(", 'new'"), ALL)
                .objects("changes")
                .getFirst()
                .texts("diff"))
        .endsWith(" - last", "+- new");
  }

  @Test
  void aDiffThatIsCutHasBothSidesAndSaysWhatIsMissing() {
    List<String> diff =
        diff(lines(30_000, number -> "old" + number), lines(30_000, number -> "new" + number));
    assertThat(diff).contains("-old1", "+new1").hasSizeLessThan(70);
    assertThat(diff).filteredOn(line -> line.matches("@\\d+ more lines")).hasSize(2);
    assertThat(
            diff(
                    lines(500, number -> "a" + number),
                    lines(500, number -> (number % 10 == 0 ? "b" : "a") + number))
                .getLast())
        .matches("@\\d+ more changes");
  }

  @Test
  void theValuesOfASecretAreDecodedUnlessTheyAreBinary() {
    assertThat(
            diff(
                Value.of("b2xk"),
                Value.of("gICA"),
                new Revision.Detail(10, 100, SecretDisplay.DECODED)))
        .containsExactly("old", "gICA");
  }

  @Test
  void aRecordedCommandLineOfASecretIsHidden() {
    String secret =
        "{'metadata': {'annotations': {'kubernetes.io/change-cause': 'kubectl patch %s'}}}";
    assertThat(
            change(
                    secret.formatted("hunter1"),
                    secret.formatted("hunter2"),
                    new Revision.Detail(10, 100, SecretDisplay.HIDDEN))
                .toJson())
        .contains("(hidden, changed)")
        .doesNotContain("hunter");
  }

  @Test
  void limitsTheNumberAndLengthOfChanges() {
    ObjectValue revision =
        change("{}", "{'a': 'abcdef', 'b': 1}", new Revision.Detail(1, 3, SecretDisplay.AS_STORED));
    assertThat(text(revision)).isEqualTo("a > _ > abc…");
    assertThat(revision.integer("omittedChanges")).contains(1L);
  }

  /// Each item has a path of 500 steps, and an indentation of 1,000 spaces in the whole YAML.
  @ParameterizedTest
  @CsvSource({"'1', false", "'1, 1', false", "'1', true"})
  void deepNestingDoesNotMultiplyTheCost(String changedItem, boolean isAdded) {
    String nested = "{'a':".repeat(500) + "[%s]" + "}".repeat(500);
    String before = isAdded ? "{}" : nested.formatted("0,".repeat(50_000) + "0");
    String after = nested.formatted((changedItem + ",").repeat(50_000) + "1");

    var revision =
        Allocations.measure(
            () -> change(before, after, new Revision.Detail(200, 10_000, SecretDisplay.AS_STORED)));
    assertThat(revision.bytes()).isLessThan(50 << 20);
    assertThat(JsonWriter.write(revision.result()).length).isLessThan(100_000);
  }

  @Test
  void manyManagersAndALongNameDoNotMultiplyTheCost() {
    String managers = "{'manager': 'm', 'fieldsV1': {'f:spec': {'f:other': {}}}},".repeat(100);
    String object =
        "{'metadata': {'managedFields': [%s {}]}, 'spec': {'%s': [%%s 0]}}"
            .formatted(managers, "n".repeat(50_000));
    String before = object.formatted("0,".repeat(200));
    String after = object.formatted("1,".repeat(200));

    var revision = Allocations.measure(() -> change(before, after, ALL));
    assertThat(revision.result().has("actor")).isFalse();
    assertThat(revision.bytes()).isLessThan(50 << 20);
  }

  @Test
  void showsWhichValuesOfASecretChangedButNotTheValues() {
    String secret =
        "{'metadata': {'annotations': {'copy': '{%s}'}}, 'data': {'same': 'x', 'key': '%1$s'%s}}";
    ObjectValue revision =
        change(
            secret.formatted("old", ", 'gone': 'x'"),
            secret.formatted("new", ""),
            new Revision.Detail(10, 100, SecretDisplay.HIDDEN));
    assertThat(text(revision))
        .isEqualTo(
            "metadata.annotations.copy > (hidden) > (hidden, changed);"
                + " data.key > (hidden) > (hidden, changed); data.gone > (hidden) > _");
  }

  @ParameterizedTest
  @CsvSource({
    // The entry whose time has changed; else the owner of the changed field; else nobody.
    "2, 1, 1, 2, one",
    "1, 1, 2, 2, two",
    "1, 2, 1, 2, one",
    "1, 1, 1, 2, ''"
  })
  void infersTheFieldManager(int timeOfOne, int a, int b, int unowned, String manager) {
    String object =
        """
        {'metadata': {'managedFields': [
           {'manager': 'one', 'time': '%d', 'fieldsV1': {'f:spec': {'f:a': {}}}},
           {'manager': 'two', 'time': '1', 'fieldsV1': {'f:spec': {'f:b': {}}}}]},
         'spec': {'a': %d, 'b': %d, 'c': %d}}
        """;
    ObjectValue revision =
        change(object.formatted(1, 1, 1, 1), object.formatted(timeOfOne, a, b, unowned), ALL);
    assertThat(revision.text("manager").orElse("")).isEqualTo(manager);
  }
}
