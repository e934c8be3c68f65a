package io.binnacle.cli.command;

import java.util.List;
import java.util.Optional;

/// A parameter of a single command, besides the settings: a flag with a value, or a positional
/// argument.
///
/// @param name the flag, such as `--ttl`, or the placeholder of an argument, such as `FILE`
/// @param label the placeholder for a flag's value; empty for a toggle, and for an argument other
///   than [#oneOrMore]
/// @param defaultValue a flag's default; empty for none
/// @param repeatable whether the flag may be given several times
/// @param shortName another name of the flag, such as `-o`
/// @param isOptional whether an argument may be left out
public record Parameter(
    String name,
    String label,
    String description,
    String defaultValue,
    boolean repeatable,
    Optional<String> shortName,
    boolean isOptional) {
  private static final String NO_DEFAULT = "";

  Parameter(
      String name, String label, String description, String defaultValue, boolean repeatable) {
    this(
        name,
        label,
        description,
        defaultValue,
        repeatable,
        Optional.empty(),
        /* isOptional= */ false);
  }

  public static Parameter flag(String name, String label, String description) {
    return flag(name, label, description, NO_DEFAULT);
  }

  public static Parameter flag(String name, String label, String description, String defaultValue) {
    return new Parameter(name, label, description, defaultValue, /* repeatable= */ false);
  }

  /// Returns a flag that needs no value. [Arguments#isTrue] returns whether it is set.
  public static Parameter toggle(String name, String description) {
    String noLabel = "";
    return flag(name, noLabel, description, "false");
  }

  /// Returns a flag that may be given several times. [Arguments#list] returns its values. With a
  /// label such as `FILE...`, it also takes several words, up to the next flag.
  public static Parameter repeatable(String name, String label, String description) {
    return new Parameter(name, label, description, NO_DEFAULT, /* repeatable= */ true);
  }

  /// Returns a required positional argument. Its position follows from the order of the parameters.
  public static Parameter positional(String name, String description) {
    String noLabel = "";
    return new Parameter(name, noLabel, description, NO_DEFAULT, /* repeatable= */ false);
  }

  /// Returns the last parameter of a command that runs another program. It takes all remaining
  /// words as they are, even those that look like flags. [Arguments#words] returns them.
  public static Parameter remainingWords(String name, String description) {
    String noLabel = "";
    return new Parameter(name, noLabel, description, NO_DEFAULT, /* repeatable= */ true);
  }

  /// As [#remainingWords], for a command that can do without them.
  public static Parameter optionalWords(String name, String description) {
    String noLabel = "";
    return new Parameter(
        name,
        noLabel,
        description,
        NO_DEFAULT,
        /* repeatable= */ true,
        Optional.empty(),
        /* isOptional= */ true);
  }

  /// Returns a last argument that takes several words, which flags may follow. [Arguments#words]
  /// returns them.
  public static Parameter oneOrMore(String name, String description) {
    return new Parameter(name, "...", description, NO_DEFAULT, /* repeatable= */ true);
  }

  public boolean takesRemainingWords() {
    return repeatable && !isFlag() && label.isEmpty();
  }

  public Parameter withShortName(String other) {
    return new Parameter(
        name, label, description, defaultValue, repeatable, Optional.of(other), isOptional);
  }

  /// Returns the names of a flag, the short one first.
  public List<String> names() {
    return shortName.map(other -> List.of(other, name)).orElse(List.of(name));
  }

  public boolean isToggle() {
    return isFlag() && label.isEmpty();
  }

  public boolean isFlag() {
    return name.startsWith("--");
  }
}
