package io.binnacle.dashboard.objects;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.value.TextSearch;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.ObjectKey;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// What a user has typed to find an object, such as `checkout`, `deploy checkout` or
/// `shop/checkout`. Case is ignored.
///
/// @param qualifiers the words before the last; each is a kind, the start of a namespace, or
///   another part of the name
/// @param name a part of the object's name; empty after a final slash
record SearchQuery(List<String> qualifiers, String name) {
  private static final int MAX_LENGTH = 400;
  private static final Pattern SEPARATOR = Pattern.compile("[\\s/]+");

  /// How well an object matches, the best first.
  enum Match {
    WHOLE_NAME,
    START_OF_NAME,
    PART_OF_NAME
  }

  /// @throws ApiException 400 if the text is too long
  static SearchQuery parse(String text) {
    if (text.length() > MAX_LENGTH) {
      throw ApiErrors.badRequest("the search text is longer than " + MAX_LENGTH + " characters");
    }
    List<String> words = List.of(SEPARATOR.split(text.strip().toLowerCase(Locale.ROOT), -1));
    return new SearchQuery(
        words.subList(0, words.size() - 1).stream()
            .filter(word -> !word.isEmpty())
            .distinct()
            .toList(),
        words.getLast());
  }

  boolean isEmpty() {
    return qualifiers.isEmpty() && name.isEmpty();
  }

  /// Returns the rest of the query; empty if no qualifier is a name of the resource.
  Optional<SearchQuery> withoutKind(ResourceDefinition resource) {
    List<String> rest = qualifiers.stream().filter(word -> !isNameOf(resource, word)).toList();
    return rest.size() < qualifiers.size()
        ? Optional.of(new SearchQuery(rest, name))
        : Optional.empty();
  }

  private static boolean isNameOf(ResourceDefinition resource, String word) {
    // kubectl prints `deployment.apps/web`.
    String group = "." + resource.address().group();
    String name = word.endsWith(group) ? word.substring(0, word.length() - group.length()) : word;
    return name.equals(resource.address().resource())
        || name.equals(resource.singular())
        || name.equalsIgnoreCase(resource.kind().kind())
        || resource.shortNames().contains(name);
  }

  Optional<Match> match(ObjectKey key) {
    String candidate = key.name().toLowerCase(Locale.ROOT);
    int position = TextSearch.indexOf(candidate, name, 0);
    if (position < 0) {
      return Optional.empty();
    }
    for (String word : qualifiers) {
      if (!key.namespace().startsWith(word) && !TextSearch.contains(candidate, word)) {
        return Optional.empty();
      }
    }
    if (candidate.equals(name)) {
      return Optional.of(Match.WHOLE_NAME);
    }
    return Optional.of(position == 0 ? Match.START_OF_NAME : Match.PART_OF_NAME);
  }
}
