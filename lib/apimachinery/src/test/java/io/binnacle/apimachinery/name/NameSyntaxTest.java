package io.binnacle.apimachinery.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class NameSyntaxTest {
  private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";

  @Test
  void acceptsTheSameNamesAsTheRegularExpressions() {
    compareFrom("", NameSyntax::isDnsLabel, Pattern.compile(LABEL));
    compareFrom("", NameSyntax::isSubdomain, Pattern.compile(LABEL + "(\\." + LABEL + ")*"));
    compareFrom(
        "", NameSyntax::isNamePart, Pattern.compile("([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]"));
  }

  private static void compareFrom(String name, Predicate<String> syntax, Pattern expected) {
    assertThat(syntax.test(name)).as(name).isEqualTo(expected.matcher(name).matches());
    if (name.length() < 4) {
      "azAZ09-_./é".chars().forEach(c -> compareFrom(name + (char) c, syntax, expected));
    }
  }
}
