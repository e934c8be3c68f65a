package io.binnacle.apimachinery.selector;

import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.GoInteger;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.selector.LabelRequirement.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses label selectors with kube-apiserver's error messages. The grammar is regular, so a finite
/// automaton checks the tokens and cuts them into requirements.
final class LabelSelectorParser {
  /// A symbol, a word, or the empty token at the end.
  private static final Pattern TOKEN =
      Pattern.compile("[!=]=|[!=<>(),]|(?<word>[^!=<>(), \t\r\n]+)|\\z");

  private static final Map<String, Operator> OPERATORS =
      Map.of(
          "in", Operator.IN,
          "notin", Operator.NOT_IN,
          "=", Operator.EQUALS,
          "==", Operator.DOUBLE_EQUALS,
          "!=", Operator.NOT_EQUALS,
          ">", Operator.GREATER,
          "<", Operator.LESS);

  private static final String IN_REQUIREMENT = "unable to parse requirement: ";

  /// What was read last, with the error for a token that cannot follow it.
  private enum State {
    NOTHING("found '%s', expected: !, identifier, or 'end of string'"),
    NEGATION(IN_REQUIREMENT + "found '%s', expected: identifier"),
    KEY(IN_REQUIREMENT + "found '%s', expected: in, notin, =, ==, !=, gt, lt"),
    COMPARISON(IN_REQUIREMENT + "found '%s', expected: identifier"),
    SET_OPERATOR(IN_REQUIREMENT + "found '%s' expected: '('"),
    SET_START(IN_REQUIREMENT + "found '%s', expected: ',', ')' or identifier"),
    SET_VALUE(IN_REQUIREMENT + "found '%s', expected: ',' or ')'"),
    SET_COMMA(IN_REQUIREMENT + "found '%s', expected: ',', or identifier"),
    REQUIREMENT("found '%s', expected: ',' or 'end of string'"),
    SEPARATOR("found '%s', expected: identifier after ','");

    private final String error;

    State(String error) {
      this.error = error;
    }

    /// The transitions. The end of the text counts as a separator.
    State after(String token, boolean isWord) {
      State next =
          isWord
              ? switch (this) {
                case NOTHING, SEPARATOR -> KEY;
                case NEGATION, COMPARISON -> REQUIREMENT;
                case KEY -> OPERATORS.containsKey(token) ? SET_OPERATOR : null;
                case SET_START, SET_COMMA -> SET_VALUE;
                case SET_OPERATOR, SET_VALUE, REQUIREMENT -> null;
              }
              : switch (token) {
                case "!" -> startsRequirement() ? NEGATION : null;
                case "(" -> this == SET_OPERATOR ? SET_START : null;
                case ")" -> isInSet() ? REQUIREMENT : null;
                case "," -> isInSet() ? SET_COMMA : endsRequirement() ? SEPARATOR : null;
                case "" -> this == NOTHING || endsRequirement() ? SEPARATOR : null;
                default -> this == KEY ? COMPARISON : null;
              };
      if (next == null) {
        throw unexpected(token);
      }
      return next;
    }

    ApiException unexpected(String token) {
      return ApiErrors.badRequest(error.replace("%s", token));
    }

    private boolean endsRequirement() {
      return this == KEY || this == COMPARISON || this == REQUIREMENT;
    }

    boolean startsRequirement() {
      return this == NOTHING || this == SEPARATOR;
    }

    private boolean isInSet() {
      return this == SET_START || this == SET_VALUE || this == SET_COMMA;
    }
  }

  private LabelSelectorParser() {}

  static List<LabelRequirement> parse(KubernetesVersion version, String text) {
    List<LabelRequirement> requirements = new ArrayList<>();
    List<String> pending = new ArrayList<>();
    State state = State.NOTHING;
    for (Matcher token = TOKEN.matcher(text); token.find(); ) {
      boolean isWord = token.start("word") >= 0;
      boolean isKey = isWord && (state.startsRequirement() || state == State.NEGATION);
      if (token.group().equals(")") && !VersionChange.SELECTOR_TRAILING_COMMAS.isIn(version)) {
        rejectPairedCommas(pending);
      }
      state = state.after(token.group(), isWord);
      if (isKey) {
        // The error has no field path, which kube-apiserver prints as `<nil>`.
        reject(invalid("<nil>", token.group(), NameRules.labelKey(version, token.group())));
      }
      if (state != State.SEPARATOR) {
        pending.add(token.group());
      }
      if ((state == State.REQUIREMENT || state == State.SEPARATOR) && !pending.isEmpty()) {
        requirements.add(validated(version, toRequirement(pending)));
        pending.clear();
      }
    }
    return requirements;
  }

  /// Older versions read the commas in a set in pairs, and expect more than `)` after a pair.
  private static void rejectPairedCommas(List<String> tokens) {
    long commas = tokens.reversed().stream().takeWhile(","::equals).count();
    if (commas > 0 && commas % 2 == 0) {
      throw State.SET_COMMA.unexpected(")");
    }
  }

  /// @param tokens `key`, `! key`, or a key, an operator and its values, any of which can be empty
  private static LabelRequirement toRequirement(List<String> tokens) {
    if (tokens.size() == 1 || tokens.getFirst().equals("!")) {
      Operator operator = tokens.size() == 1 ? Operator.EXISTS : Operator.DOES_NOT_EXIST;
      return new LabelRequirement(tokens.getLast(), operator, List.of());
    }
    String values = String.join("", tokens.subList(2, tokens.size()));
    return new LabelRequirement(
        tokens.getFirst(),
        Objects.requireNonNull(OPERATORS.get(tokens.get(1))),
        List.of(values.replace("(", "").replace(")", "").split(",", -1)));
  }

  private static LabelRequirement validated(
      KubernetesVersion version, LabelRequirement requirement) {
    List<String> errors = new ArrayList<>();
    boolean isNumeric =
        requirement.operator() == Operator.GREATER || requirement.operator() == Operator.LESS;
    for (int i = 0; i < requirement.values().size(); i++) {
      String value = requirement.values().get(i);
      String path = "values[" + i + "]";
      if (isNumeric && GoInteger.parse(value).isEmpty()) {
        errors.addAll(
            invalid(
                path, value, List.of("for 'Gt', 'Lt' operators, the value must be an integer")));
      }
      errors.addAll(
          invalid(
              path + "[" + requirement.key() + "]", value, NameRules.labelValue(version, value)));
    }
    reject(errors);
    return requirement;
  }

  /// Returns one error with all the reasons, or none if there are no reasons.
  private static List<String> invalid(String path, String value, List<String> reasons) {
    return reasons.isEmpty()
        ? List.of()
        : List.of(
            FieldError.invalid(path, FieldError.quote(value), String.join("; ", reasons))
                .toString());
  }

  private static void reject(List<String> errors) {
    if (!errors.isEmpty()) {
      throw ApiErrors.badRequest(IN_REQUIREMENT + AggregateError.message(errors));
    }
  }
}
