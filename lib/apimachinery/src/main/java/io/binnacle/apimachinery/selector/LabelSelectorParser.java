package io.binnacle.apimachinery.selector;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.GoInteger;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.selector.LabelRequirement.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Parses label selectors with apimachinery's grammar and error messages. Confined to one thread.
final class LabelSelectorParser {
  private static final String OPERATORS = "in, notin, =, ==, !=, gt, lt";

  private final List<SelectorToken> tokens;
  private int position;

  LabelSelectorParser(String text) {
    this.tokens = SelectorToken.scan(text);
  }

  List<LabelRequirement> parse() {
    List<LabelRequirement> requirements = new ArrayList<>();
    while (true) {
      SelectorToken token = lookAhead();
      switch (token.kindAsValue()) {
        case IDENTIFIER, NOT -> {
          requirements.add(requirement());
          SelectorToken next = take();
          switch (next.kindAsValue()) {
            case END -> {
              return requirements;
            }
            case COMMA -> {
              SelectorToken after = lookAhead();
              if (after.kindAsValue() != SelectorToken.Kind.IDENTIFIER
                  && after.kind() != SelectorToken.Kind.NOT) {
                throw failure("found '" + after.text() + "', expected: identifier after ','");
              }
            }
            default ->
                throw failure("found '" + next.text() + "', expected: ',' or 'end of string'");
          }
        }
        case END -> {
          return requirements;
        }
        default ->
            throw failure(
                "found '" + token.text() + "', expected: !, identifier, or 'end of string'");
      }
    }
  }

  private LabelRequirement requirement() {
    boolean isNegated = lookAhead().kind() == SelectorToken.Kind.NOT;
    if (isNegated) {
      take();
    }
    SelectorToken key = take();
    if (key.kindAsValue() != SelectorToken.Kind.IDENTIFIER) {
      throw invalidRequirement("found '" + key.text() + "', expected: identifier");
    }
    List<String> keyErrors = NameRules.labelKey(key.text());
    if (!keyErrors.isEmpty()) {
      // Upstream has a nil path here, which Go prints as `<nil>`.
      throw invalidRequirement(
          FieldError.invalid("<nil>", FieldError.quote(key.text()), String.join("; ", keyErrors))
              .toString());
    }
    SelectorToken.Kind next = lookAhead().kind();
    if (isNegated || next == SelectorToken.Kind.END || next == SelectorToken.Kind.COMMA) {
      Operator operator = isNegated ? Operator.DOES_NOT_EXIST : Operator.EXISTS;
      return new LabelRequirement(key.text(), operator, List.of());
    }
    Operator operator = operator();
    boolean takesList = operator == Operator.IN || operator == Operator.NOT_IN;
    return checkValues(key.text(), operator, takesList ? values() : exactValue());
  }

  private Operator operator() {
    SelectorToken token = take();
    return switch (token.kind()) {
      case IN -> Operator.IN;
      case NOT_IN -> Operator.NOT_IN;
      case EQUALS -> Operator.EQUALS;
      case DOUBLE_EQUALS -> Operator.DOUBLE_EQUALS;
      case NOT_EQUALS -> Operator.NOT_EQUALS;
      case GREATER -> Operator.GREATER;
      case LESS -> Operator.LESS;
      case CLOSE, COMMA, NOT, OPEN, IDENTIFIER, END ->
          throw invalidRequirement("found '" + token.text() + "', expected: " + OPERATORS);
    };
  }

  /// Parses the values in parentheses after `in` or `notin`.
  private SortedSet<String> values() {
    SelectorToken open = take();
    if (open.kind() != SelectorToken.Kind.OPEN) {
      throw invalidRequirement("found '" + open.text() + "' expected: '('");
    }
    SelectorToken first = lookAhead();
    return switch (first.kindAsValue()) {
      case IDENTIFIER, COMMA -> {
        SortedSet<String> values = listedValues();
        take();
        yield values;
      }
      case CLOSE -> {
        take();
        yield new TreeSet<>(List.of(""));
      }
      default ->
          throw invalidRequirement(
              "found '" + first.text() + "', expected: ',', ')' or identifier");
    };
  }

  /// Parses values up to the closing parenthesis, which is not consumed. Two commas in a row have
  /// an empty value between them.
  private SortedSet<String> listedValues() {
    SortedSet<String> values = new TreeSet<>();
    while (true) {
      SelectorToken token = take();
      switch (token.kindAsValue()) {
        case IDENTIFIER -> {
          values.add(token.text());
          SelectorToken next = lookAhead();
          if (next.kind() == SelectorToken.Kind.CLOSE) {
            return values;
          }
          if (next.kind() != SelectorToken.Kind.COMMA) {
            throw invalidRequirement("found '" + next.text() + "', expected: ',' or ')'");
          }
        }
        case COMMA -> {
          if (values.isEmpty()) {
            values.add("");
          }
          SelectorToken next = lookAhead();
          if (next.kind() == SelectorToken.Kind.CLOSE) {
            values.add("");
            return values;
          }
          if (next.kind() == SelectorToken.Kind.COMMA) {
            values.add("");
          }
        }
        default ->
            throw invalidRequirement("found '" + token.text() + "', expected: ',', or identifier");
      }
    }
  }

  /// Parses the single value after an operator such as `=`.
  private SortedSet<String> exactValue() {
    SelectorToken.Kind next = lookAhead().kind();
    if (next == SelectorToken.Kind.END || next == SelectorToken.Kind.COMMA) {
      return new TreeSet<>(List.of(""));
    }
    SelectorToken value = take();
    if (value.kindAsValue() != SelectorToken.Kind.IDENTIFIER) {
      throw invalidRequirement("found '" + value.text() + "', expected: identifier");
    }
    return new TreeSet<>(List.of(value.text()));
  }

  /// Returns the requirement if its values are valid.
  private static LabelRequirement checkValues(
      String key, Operator operator, SortedSet<String> values) {
    List<String> errors = new ArrayList<>();
    if (operator == Operator.GREATER || operator == Operator.LESS) {
      String value = values.getFirst();
      if (GoInteger.parse(value).isEmpty()) {
        errors.add(
            FieldError.invalid(
                    "values[0]",
                    FieldError.quote(value),
                    "for 'Gt', 'Lt' operators, the value must be an integer")
                .toString());
      }
    }
    int index = 0;
    for (String value : values) {
      List<String> valueErrors = NameRules.labelValue(value);
      if (!valueErrors.isEmpty()) {
        errors.add(
            FieldError.invalid(
                    "values[" + index + "][" + key + "]",
                    FieldError.quote(value),
                    String.join("; ", valueErrors))
                .toString());
      }
      index++;
    }
    if (!errors.isEmpty()) {
      throw invalidRequirement(AggregateError.message(errors));
    }
    return new LabelRequirement(key, operator, List.copyOf(values));
  }

  private SelectorToken lookAhead() {
    return tokens.get(position);
  }

  private SelectorToken take() {
    SelectorToken token = tokens.get(position);
    if (token.kind() != SelectorToken.Kind.END) {
      position++;
    }
    return token;
  }

  private static ApiException invalidRequirement(String why) {
    return failure("unable to parse requirement: " + why);
  }

  private static ApiException failure(String message) {
    return ApiErrors.badRequest(message);
  }
}
