package io.binnacle.servertests.amplification;

import io.binnacle.servertests.amplification.Growth.Style;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Derives probes from the schemas. A type is swept fully where it first occurs. Elsewhere other
/// controllers see it, so its outer lists and maps grow once more.
final class ObjectProbes {
  private static final List<Style> TEXT_STYLES =
      List.of(
          Style.LETTERS, Style.DIGITS, Style.SLASHES, Style.DOTS, Style.COMMAS, Style.UNPRINTABLE);

  /// Reaches the lists of a template's PodSpec, and the values in a label selector.
  private static final int MAX_REPEATED_LEVELS = 2;

  private final Endpoint endpoint;
  private final Set<String> sweptTypes;
  private final Map<ObjectValue, Boolean> validity = new HashMap<>();
  private final List<ObjectProbe> probes = new ArrayList<>();

  private ObjectProbes(Endpoint endpoint, Set<String> sweptTypes) {
    this.endpoint = endpoint;
    this.sweptTypes = sweptTypes;
  }

  static List<ObjectProbe> of(List<Endpoint> endpoints) {
    Set<String> sweptTypes = new HashSet<>();
    List<ObjectProbe> all = new ArrayList<>();
    for (Endpoint endpoint : endpoints) {
      ObjectProbes ofKind = new ObjectProbes(endpoint, sweptTypes);
      // With another kind or version, decoding fails before any other field is read.
      ofKind.visit(
          Site.fieldsOf(Optional.empty(), endpoint.schema()).stream()
              .filter(site -> !Set.of("apiVersion", "kind").contains(site.field().name()))
              .toList(),
          0);
      all.addAll(ofKind.probes);
    }
    return all;
  }

  private void visit(List<Site> fields, int repeatedLevels) {
    if (fields.isEmpty()) {
      return;
    }
    boolean isNew = sweptTypes.add(fields.getFirst().owner().name().replaceFirst("beta\\d", ""));
    for (int i = 0; i < fields.size(); i++) {
      Site site = fields.get(i);
      if (isNew) {
        addSingle(site);
        for (Site neighbor : fields.subList(0, i)) {
          addCollectionPair(neighbor, site);
          addOrderedPair(neighbor, site);
          addOrderedPair(site, neighbor);
        }
      } else if (site.isCollection() && repeatedLevels < MAX_REPEATED_LEVELS) {
        add(new Growth(site, Style.DISTINCT));
      }
    }
    // Containers come before init containers, which have the same type but fewer valid fields.
    for (Site site :
        fields.stream().sorted(Comparator.comparing(each -> !each.field().required())).toList()) {
      visit(site.children(), isNew ? 0 : repeatedLevels + 1);
    }
  }

  private void addSingle(Site site) {
    if (site.hasText()) {
      TEXT_STYLES.forEach(style -> add(new Growth(site, style)));
    }
    if (site.isMap()) {
      add(new Growth(site, Style.LONG_KEY));
    }
    collectionStyles(site).forEach(style -> add(new Growth(site, style)));
  }

  private void addCollectionPair(Site first, Site second) {
    for (Style style : collectionStyles(first)) {
      if (collectionStyles(second).contains(style)) {
        add(new Growth(first, style), new Growth(second, style));
      }
    }
  }

  private void addOrderedPair(Site first, Site second) {
    if (first.isFreeText() && second.isFreeText()) {
      add(new Growth(first, Style.HAYSTACK), new Growth(second, Style.NEEDLE));
    }
    if (first.isFreeText() && second.isCollection()) {
      // Equal items cause the most messages, and each may repeat the string.
      add(
          new Growth(first, Style.LETTERS),
          new Growth(second, second.isList() ? Style.EQUAL : Style.DISTINCT));
    }
    if (first.hasNamedItems()) {
      second.children().stream()
          .filter(Site::hasNamedItems)
          .forEach(
              inner -> add(new Growth(first, Style.RENAMED), new Growth(inner, Style.RENAMED)));
    }
  }

  private static List<Style> collectionStyles(Site site) {
    if (site.hasNamedItems()) {
      return List.of(Style.EQUAL, Style.DISTINCT, Style.RENAMED);
    }
    if (site.isList()) {
      return List.of(Style.EQUAL, Style.DISTINCT);
    }
    return site.isMap() ? List.of(Style.DISTINCT) : List.of();
  }

  private void add(Growth... growths) {
    probes.add(new ObjectProbe(endpoint, List.of(growths), validity));
  }
}
