package io.binnacle.kernel.negotiation;

import io.binnacle.apimachinery.hash.HashTables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A media type in an `Accept` header, parsed as upstream does: case-sensitive, and without errors
/// for malformed parts.
///
/// @param type e.g. `application`
/// @param subtype e.g. `json`
/// @param parameters the parameters without `q`
/// @param quality the value of `q`; 1 without one, 0 for a malformed one
record MediaType(String type, String subtype, Map<String, String> parameters, double quality) {
  private static final String ANY = "*";

  /// Go sorts longer lists in another way, and an insertion sort would cost their square.
  private static final int MAX_SORTED_AS_UPSTREAM = 12;

  private static final Comparator<MediaType> PREFERRED_FIRST =
      Comparator.comparingDouble(MediaType::quality)
          .reversed()
          .thenComparing(type -> type.type.equals(ANY))
          .thenComparing(type -> type.subtype.equals(ANY));

  MediaType {
    parameters = HashTables.copyOf(parameters);
  }

  /// The media types of an `Accept` header, the preferred one first.
  static List<MediaType> parseAccept(String header) {
    List<MediaType> types = new ArrayList<>();
    for (String part : header.split(",", -1)) {
      parse(trimSpaces(part)).ifPresent(types::add);
    }
    if (types.size() > MAX_SORTED_AS_UPSTREAM) {
      types.sort(PREFERRED_FIRST);
      return types;
    }
    // Upstream's comparison is not transitive, so the result depends on its insertion sort.
    for (int i = 1; i < types.size(); i++) {
      for (int j = i; j > 0 && types.get(j).isPreferredTo(types.get(j - 1)); j--) {
        Collections.swap(types, j, j - 1);
      }
    }
    return types;
  }

  private static Optional<MediaType> parse(String text) {
    String[] parts = text.split(";", -1);
    String[] name = parts[0].split("/", -1);
    String type = trimSpaces(name[0]);
    boolean isBareWildcard = type.equals(ANY) && (name.length == 1 || name[1].isEmpty());
    if (!isBareWildcard && (name.length != 2 || name[1].isEmpty())) {
      return Optional.empty();
    }
    Map<String, String> parameters = new HashMap<>();
    double quality = 1;
    for (int i = 1; i < parts.length; i++) {
      String[] pair = parts[i].split("=", -1);
      if (pair.length != 2 || pair[1].isEmpty()) {
        continue;
      }
      String key = trimSpaces(pair[0]);
      if (key.equals("q")) {
        quality = parseQuality(pair[1]);
      } else {
        parameters.put(key, trimSpaces(pair[1]));
      }
    }
    return Optional.of(
        new MediaType(type, isBareWildcard ? ANY : trimSpaces(name[1]), parameters, quality));
  }

  private boolean isPreferredTo(MediaType other) {
    return quality > other.quality
        || (!type.equals(ANY) && other.type.equals(ANY))
        || (!subtype.equals(ANY) && other.subtype.equals(ANY));
  }

  /// Whether this accepts the media type `name`, such as `application/json`.
  boolean accepts(String name) {
    if (subtype.equals(ANY)) {
      return type.equals(ANY) || name.startsWith(type + "/");
    }
    return name.equals(type + "/" + subtype);
  }

  /// Returns the value of a parameter; empty if it is absent.
  String parameter(String name) {
    return parameters.getOrDefault(name, "");
  }

  /// Removes spaces at both ends, but no other whitespace.
  private static String trimSpaces(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && text.charAt(start) == ' ') {
      start++;
    }
    while (end > start && text.charAt(end - 1) == ' ') {
      end--;
    }
    return text.substring(start, end);
  }

  private static double parseQuality(String value) {
    try {
      return Double.parseDouble(value);
    } catch (NumberFormatException malformed) {
      return 0;
    }
  }
}
