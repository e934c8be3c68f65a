package io.binnacle.apimachinery.regex;

import java.util.stream.Collectors;
import java.util.Arrays;
import java.util.Set;
import static java.util.Map.entry;

import io.binnacle.apimachinery.hash.HashTables;
import java.lang.Character.UnicodeScript;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/// The Perl, POSIX and Unicode character classes of Go's syntax. Unicode data comes from the JDK. A
/// name always returns the same instance, which lets [CharClass] drop duplicates.
final class NamedClasses {
  static final IntPredicate DIGIT = ranges("09");
  static final IntPredicate SPACE = ranges("\t\n\f\r  ");
  static final IntPredicate WORD = ranges("09AZ__az");
  static final IntPredicate ALPHANUMERIC = ranges("09AZaz");
  private static final IntPredicate ASCII = ranges("\0\177");

  private static final Map<String, IntPredicate> POSIX =
      Map.ofEntries(
          entry("alnum", ALPHANUMERIC),
          entry("alpha", ranges("AZaz")),
          entry("ascii", ASCII),
          entry("blank", ranges("\t\t  ")),
          entry("cntrl", c -> c < ' ' || c == 0x7f),
          entry("digit", DIGIT),
          entry("graph", ranges("!~")),
          entry("lower", ranges("az")),
          entry("print", ranges(" ~")),
          entry("punct", ranges("!/:@[`{~")),
          entry("space", ranges("\t\r  ")),
          entry("upper", ranges("AZ")),
          entry("word", WORD),
          entry("xdigit", ranges("09AFaf")));

  /// Unicode categories and scripts by canonical name. Built on first use.
  private static final class Unicode {
    /// The two-letter categories, in the order of the values of [Character#getType(int)], which
    /// skip 17.
    private static final String TYPES =
        "CnLuLlLtLmLoMnMeMcNdNlNoZsZlZpCcCf--CoCsPdPsPePcPoSmScSkSoPiPf";

    /// Each line has a category and its aliases.
    private static final String CATEGORIES =
        """
        C Other
        Cc Control cntrl
        Cf Format
        Cn Unassigned
        Co Private_Use
        Cs Surrogate
        L Letter
        LC Cased_Letter
        Ll Lowercase_Letter
        Lm Modifier_Letter
        Lo Other_Letter
        Lt Titlecase_Letter
        Lu Uppercase_Letter
        M Mark Combining_Mark
        Mc Spacing_Mark
        Me Enclosing_Mark
        Mn Nonspacing_Mark
        N Number
        Nd Decimal_Number digit
        Nl Letter_Number
        No Other_Number
        P Punctuation punct
        Pc Connector_Punctuation
        Pd Dash_Punctuation
        Pe Close_Punctuation
        Pf Final_Punctuation
        Pi Initial_Punctuation
        Po Other_Punctuation
        Ps Open_Punctuation
        S Symbol
        Sc Currency_Symbol
        Sk Modifier_Symbol
        Sm Math_Symbol
        So Other_Symbol
        Z Separator
        Zl Line_Separator
        Zp Paragraph_Separator
        Zs Space_Separator
        """;

    static final Map<String, IntPredicate> BY_NAME = collect();

    static final Set<String> OF_SEVERAL_WORDS =
        Arrays.stream(UnicodeScript.values())
            .filter(script -> script.name().contains("_") || script == UnicodeScript.SIGNWRITING)
            .map(script -> canonical(script.name()))
            .collect(Collectors.toSet());

    private static Map<String, IntPredicate> collect() {
      Map<String, IntPredicate> classes = new HashMap<>();
      classes.put("any", _ -> true);
      classes.put("ascii", ASCII);
      classes.put("assigned", Character::isDefined);
      for (String line : CATEGORIES.lines().toList()) {
        String[] names = line.split(" ", -1);
        int types = typeMask(names[0]);
        IntPredicate category = c -> (types & (1 << Character.getType(c))) != 0;
        for (String name : names) {
          classes.put(canonical(name), category);
        }
      }
      for (UnicodeScript script : UnicodeScript.values()) {
        if (script != UnicodeScript.UNKNOWN) {
          classes.put(canonical(script.name()), c -> UnicodeScript.of(c) == script);
        }
      }
      return HashTables.copyOf(classes);
    }

    private static int typeMask(String category) {
      if (category.equals("LC")) {
        return typeMask("Lu") | typeMask("Ll") | typeMask("Lt");
      }
      int mask = 0;
      for (int type = 0; 2 * type < TYPES.length(); type++) {
        if (TYPES.startsWith(category, 2 * type)) {
          mask |= 1 << type;
        }
      }
      return mask;
    }
  }

  private NamedClasses() {}

  /// Returns the class for the name in `[:name:]`.
  static Optional<IntPredicate> posix(String name) {
    return Optional.ofNullable(POSIX.get(name));
  }

  /// Returns the class for the name in `\p{name}`.
  static Optional<IntPredicate> unicode(String name) {
    return Optional.ofNullable(Unicode.BY_NAME.get(canonical(name)));
  }

  /// Returns whether the name in `\p{name}` is that of a script such as `Old_Italic`.
  static boolean isScriptOfSeveralWords(String name) {
    return Unicode.OF_SEVERAL_WORDS.contains(canonical(name));
  }

  /// Go ignores ASCII case, underscores, hyphens and spaces in Unicode names.
  private static String canonical(String name) {
    StringBuilder canonical = new StringBuilder();
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c != '_' && c != '-' && c != ' ') {
        canonical.append(ASCII.test(c) ? Character.toLowerCase(c) : c);
      }
    }
    return canonical.toString();
  }

  /// @param pairs the first and last character of each range
  private static IntPredicate ranges(String pairs) {
    return c -> {
      for (int i = 0; i < pairs.length(); i += 2) {
        if (pairs.charAt(i) <= c && c <= pairs.charAt(i + 1)) {
          return true;
        }
      }
      return false;
    };
  }
}
