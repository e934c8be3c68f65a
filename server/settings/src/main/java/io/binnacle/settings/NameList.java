package io.binnacle.settings;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.kernel.plugin.ConfigurationException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A list of extensions in the syntax of `--controllers`: `*` stands for the defaults, `NAME` adds
/// an extension, `-NAME` removes one. A list of only removals starts from the defaults, and `-*`
/// alone selects nothing.
public record NameList(List<String> items) {
  private static final String DEFAULTS = "*";
  private static final String NONE = "-*";

  public NameList {
    boolean onlyRemoves =
        !items.isEmpty()
            && !items.contains(NONE)
            && items.stream().allMatch(item -> item.startsWith("-"));
    items =
        onlyRemoves
            ? Stream.concat(Stream.of(DEFAULTS), items.stream()).toList()
            : List.copyOf(items);
  }

  /// Returns the selected names in their order, with the defaults in the place of `*`. A default
  /// that the list also names has the place of its name.
  public List<String> select(List<String> defaults) {
    List<String> names = new ArrayList<>();
    for (String item : items) {
      if (item.equals(DEFAULTS)) {
        defaults.stream().filter(name -> !items.contains(name)).forEach(names::add);
      } else if (!item.startsWith("-")) {
        names.add(item);
      }
    }
    names.removeAll(removed());
    return names;
  }

  /// Returns the names that the list adds to the defaults.
  public List<String> added() {
    return select(List.of());
  }

  public List<String> removed() {
    return items.stream()
        .filter(item -> item.startsWith("-") && !item.equals(NONE))
        .map(item -> item.substring(1))
        .toList();
  }

  /// Rejects the removal of an unknown name, since a misspelled one would stay enabled.
  public void requireKnownRemovals(
      Configuration configuration, Setting<?> setting, List<String> known)
      throws ConfigurationException {
    for (String name : removed()) {
      if (!known.contains(name)) {
        throw configuration.error(
            setting,
            "cannot remove \""
                + name
                + "\", which is not among the defaults"
                + Suggestion.of(name, known));
      }
    }
  }
}
