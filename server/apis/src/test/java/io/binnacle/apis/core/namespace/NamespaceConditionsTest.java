package io.binnacle.apis.core.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class NamespaceConditionsTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant LATER = Instant.parse("2026-01-01T00:00:10Z");
  private static final ObjectValue NAMESPACE = ObjectValue.of("kind", Value.of("Namespace"));
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource MAPS = GroupVersionResource.core("configmaps");
  private static final GroupVersionResource JOBS = new GroupVersionResource("batch", "v1", "jobs");

  @Test
  void anEmptyNamespaceHasFiveConditions() {
    ObjectValue updated = NamespaceConditions.withConditions(NAMESPACE, NamespaceContent.NONE, NOW);
    assertThat(told(updated))
        .containsExactly(
            "NamespaceDeletionDiscoveryFailure=False ResourcesDiscovered:"
                + " All resources successfully discovered",
            "NamespaceDeletionGroupVersionParsingFailure=False ParsedGroupVersions:"
                + " All legacy kube types successfully parsed",
            "NamespaceDeletionContentFailure=False ContentDeleted:"
                + " All content successfully deleted, may be waiting on finalization",
            "NamespaceContentRemaining=False ContentRemoved: All content successfully removed",
            "NamespaceFinalizersRemaining=False ContentHasNoFinalizers:"
                + " All content-preserving finalizers finished");
    assertThat(NamespaceConditions.withConditions(updated, NamespaceContent.NONE, LATER))
        .isSameAs(updated);
  }

  @Test
  void countsRemainingContent() throws Exception {
    NamespaceContent.Counter count = new NamespaceContent.Counter(NAMESPACE, NOW);
    count.add(
        PODS,
        List.of(
            object("{metadata: {finalizers: [a.example.com/x, b.example.com/y]}}"),
            object("{metadata: {finalizers: [a.example.com/x]}}")),
        "second");
    count.add(JOBS, List.of(object("{metadata: {}}")), "first");
    count.add(MAPS, List.of(), "of no matter, since all are gone");
    NamespaceContent content = count.content();
    assertThat(content.isEmpty()).isFalse();
    assertThat(told(NamespaceConditions.withConditions(NAMESPACE, content, NOW)))
        .contains(
            "NamespaceDeletionContentFailure=True ContentDeletionFailed:"
                + " Failed to delete all resource types, 2 remaining: first, second",
            "NamespaceContentRemaining=True SomeResourcesRemain: Some resources are remaining:"
                + " jobs.batch has 1 resource instances, pods. has 2 resource instances",
            "NamespaceFinalizersRemaining=True SomeFinalizersRemain: Some content in the namespace"
                + " has finalizers remaining: a.example.com/x in 2 resource instances,"
                + " b.example.com/y in 1 resource instances");
  }

  @Test
  void theTimeIsThatOfTheLastTurn() throws Exception {
    ObjectValue first = NamespaceConditions.withConditions(NAMESPACE, pods(1), NOW);
    ObjectValue more = NamespaceConditions.withConditions(first, pods(2), LATER);
    assertThat(since(more, 3)).isEqualTo(NOW.toString());
    ObjectValue none = NamespaceConditions.withConditions(more, NamespaceContent.NONE, LATER);
    assertThat(since(none, 3)).isEqualTo(LATER.toString());
    assertThat(since(none, 4)).isEqualTo(NOW.toString());
  }

  private static NamespaceContent pods(int remaining) throws Exception {
    NamespaceContent.Counter count = new NamespaceContent.Counter(NAMESPACE, NOW);
    count.add(PODS, Collections.nCopies(remaining, object("{metadata: {}}")), "");
    return count.content();
  }

  private static String since(ObjectValue namespace, int condition) {
    return ((ObjectValue) namespace.items("status", "conditions").get(condition))
        .text("lastTransitionTime")
        .orElseThrow();
  }

  static List<String> told(ObjectValue namespace) {
    return namespace.items("status", "conditions").stream()
        .map(ObjectValue.class::cast)
        .map(
            c ->
                c.text("type").orElseThrow()
                    + "="
                    + c.text("status").orElseThrow()
                    + " "
                    + c.text("reason").orElseThrow()
                    + ": "
                    + c.text("message").orElseThrow())
        .toList();
  }

  private static ObjectValue object(String yaml) throws Exception {
    return (ObjectValue) YamlReader.parse(yaml).value();
  }
}
