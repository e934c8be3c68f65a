package io.binnacle.customresources;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.meta.v1.Condition;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The cases of upstream's `naming_controller_test.go`, and some more. Names are written `plural
/// singular kind listKind shortName,shortName`, with `-` for one that is missing.
class AcceptedNamesTest {
  private static final String WANTED = "alfa delta echo foxtrot golf,hotel";
  private static final String NONE = "- - - - -";
  private static final String ACCEPTED = "True NoConflicts: no conflicts found";

  /// @param group the group of the other definition
  /// @param other the accepted names of the other definition
  /// @param before the names that the definition had before
  /// @param names the names that it has afterwards
  /// @param condition the condition NamesAccepted
  record Case(
      String what,
      String wanted,
      String before,
      String group,
      String other,
      String names,
      String condition) {
    @Override
    public String toString() {
      return what;
    }
  }

  private static Case of(String what, String other, String names, String condition) {
    return new Case(what, WANTED, NONE, "bravo.com", other, names, condition);
  }

  private static Case changed(
      String what, String wanted, String before, String other, String names, String condition) {
    return new Case(what, wanted, before, "bravo.com", other, names, condition);
  }

  static Stream<Case> cases() {
    String old = "zulu yankee xray whiskey victor,uniform";
    return Stream.of(
        of("first resource", NONE, WANTED, ACCEPTED),
        new Case("different groups", WANTED, NONE, "charlie.com", WANTED, WANTED, ACCEPTED),
        of(
            "plural that is another's singular",
            "india alfa - - -",
            "- delta echo foxtrot golf,hotel",
            "False PluralConflict: \"alfa\" is already in use"),
        of(
            "singular that is another's short name",
            "india indias - - delta",
            "alfa - echo foxtrot golf,hotel",
            "False SingularConflict: \"delta\" is already in use"),
        of(
            "short name that is another's",
            "india indias - - hotel",
            "alfa delta echo foxtrot -",
            "False ShortNamesConflict: \"hotel\" is already in use"),
        of(
            "several short names that are another's",
            "india indias - - hotel,golf",
            "alfa delta echo foxtrot -",
            "False ShortNamesConflict:"
                + " [\"golf\" is already in use, \"hotel\" is already in use]"),
        of(
            "kind that is another's list kind",
            "india indias - echo -",
            "alfa delta - foxtrot golf,hotel",
            "False KindConflict: \"echo\" is already in use"),
        of(
            "list kind that is another's kind",
            "india indias foxtrot - -",
            "alfa delta echo - golf,hotel",
            "False ListKindConflict: \"foxtrot\" is already in use"),
        of("kind that is another's singular", "india echo - - -", WANTED, ACCEPTED),
        changed(
            "what conflicts stays as it was",
            WANTED,
            old,
            "india indias foxtrot - delta",
            "alfa yankee echo whiskey golf,hotel",
            "False ListKindConflict: \"foxtrot\" is already in use"),
        changed(
            "short names stay together",
            WANTED,
            old,
            "india indias foxtrot - delta,golf",
            "alfa yankee echo whiskey victor,uniform",
            "False ListKindConflict: \"foxtrot\" is already in use"),
        changed("its own names", WANTED, WANTED, NONE, WANTED, ACCEPTED),
        changed(
            "a short name removed",
            "alfa delta echo foxtrot golf",
            WANTED,
            NONE,
            "alfa delta echo foxtrot golf",
            ACCEPTED),
        changed(
            "all short names removed",
            "alfa delta echo foxtrot -",
            WANTED,
            NONE,
            "alfa delta echo foxtrot -",
            ACCEPTED));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void namesAreAcceptedAsUpstreamDoes(Case given) {
    ObjectValue definition =
        definition("bravo.com", given.wanted()).with("status", status(given.before()));
    ObjectValue other = definition(given.group(), NONE).with("status", status(given.other()));
    AcceptedNames accepted = AcceptedNames.of(definition, List.of(definition, other));
    assertThat(accepted.names()).isEqualTo(names(given.names()));
    Condition condition = accepted.condition();
    assertThat(condition.type()).isEqualTo("NamesAccepted");
    assertThat(condition.status() + " " + condition.reason() + ": " + condition.message())
        .isEqualTo(given.condition());
  }

  private static ObjectValue definition(String group, String names) {
    return ObjectValue.of(
        "spec",
        ObjectValue.builder().put("group", Value.of(group)).put("names", names(names)).build());
  }

  private static ObjectValue status(String names) {
    return ObjectValue.of("acceptedNames", names(names));
  }

  private static ObjectValue names(String text) {
    String[] words = text.split(" ", -1);
    ObjectValue names = ObjectValue.empty();
    for (Map.Entry<String, Integer> member :
        Map.of("plural", 0, "singular", 1, "kind", 2, "listKind", 3).entrySet()) {
      String word = words[member.getValue()];
      names = word.equals("-") ? names : names.with(member.getKey(), Value.of(word));
    }
    return words[4].equals("-")
        ? names
        : names.with(
            "shortNames",
            new ListValue(Stream.of(words[4].split(",", -1)).<Value>map(Value::of).toList()));
  }
}
