package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The CustomResourceDefinitions that well-known projects publish, with the projects' own examples.
///
/// By default there are a few definitions of three projects, with a few examples. The suite
/// `published-crds` uses all of them.
@Tag(Tier.LONG)
@Tag(Suite.CLIENTS)
@Tag(Suite.PUBLISHED_CRDS)
class PublishedCrdsIT extends KubectlTest {
  private static final boolean ALL = TestRun.current().isSuite(Suite.PUBLISHED_CRDS);
  private static final int PROJECTS = ALL ? Integer.MAX_VALUE : 3;
  private static final int EXAMPLES_OF_A_KIND = ALL ? Integer.MAX_VALUE : 5;
  private static final Duration ESTABLISHED_WITHIN = Duration.ofSeconds(60);
  private static final Gson JSON = new GsonBuilder().serializeNulls().create();

  static Stream<CrdProject> projects() throws Exception {
    return CrdProject.all(resource("definitions.yaml")).stream().limit(PROJECTS);
  }

  @ParameterizedTest
  @MethodSource("projects")
  void customResourcesOfAProject(CrdProject project) throws Exception {
    List<Path> files = project.definitions(ALL);
    List<PublishedCrd> definitions = PublishedCrd.read(files);
    PublishedCrd main =
        definitions.stream().filter(d -> d.kind().equals(project.kind())).findFirst().orElseThrow();
    String paths = files.stream().map(Path::toString).collect(Collectors.joining(","));
    try {
      install(paths);
      List<Map<String, Object>> examples = named("example", some(project.examples(), definitions));
      assertThat(kubectl.ok("apply", "--server-side", "-f", file(examples)).lines())
          .hasSameSizeAs(examples)
          .allMatch(line -> line.endsWith(" serverside-applied"));
      wrongObjectsAreRefused(project, definitions, examples);
      isListed(main, examples);
      isExplained(main, project.field());
      kubectl.ok("delete", "-f", paths);
      install(main.file().toString());
      assertThat(kubectl.ok("get", main.resource())).isEmpty();
    } finally {
      kubectl.run("", "delete", "--ignore-not-found", "-f", paths);
    }
  }

  private void install(String paths) throws Exception {
    assertThat(kubectl.ok("apply", "--server-side", "-f", paths).lines())
        .isNotEmpty()
        .allMatch(line -> line.endsWith(" serverside-applied"));
    long deadline = System.nanoTime() + ESTABLISHED_WITHIN.toNanos();
    ProcessResult ended;
    do {
      // It does not wait while a definition has no conditions at all.
      ended = kubectl.run("", "wait", "--for=condition=Established", "-f", paths);
    } while (ended.status() != 0 && System.nanoTime() - deadline < 0);
    assertThat(ended.status()).as(ended.err()).isZero();
  }

  private static List<Map<String, Object>> some(
      List<Map<String, Object>> objects, List<PublishedCrd> definitions) {
    Map<Object, Integer> ofKind = new HashMap<>();
    return objects.stream()
        .filter(object -> definitions.stream().anyMatch(d -> d.describes(object)))
        .filter(object -> ofKind.merge(object.get("kind"), 1, Integer::sum) <= EXAMPLES_OF_A_KIND)
        .toList();
  }

  /// The objects with names of their own, in no particular namespace, and without finalizers, for
  /// which there is no controller.
  private static List<Map<String, Object>> named(String name, List<Map<String, Object>> objects) {
    List<Map<String, Object>> named = new ArrayList<>();
    for (Map<String, Object> object : objects) {
      Map<String, Object> metadata = new LinkedHashMap<>(Values.map(object.get("metadata")));
      metadata.keySet().removeAll(List.of("namespace", "generateName", "finalizers"));
      metadata.put("name", name + "-" + named.size());
      Map<String, Object> copy = new LinkedHashMap<>(object);
      copy.put("metadata", metadata);
      named.add(copy);
    }
    return named;
  }

  private String file(List<Map<String, Object>> objects) throws Exception {
    return kubectl.file(
        "objects.json", objects.stream().map(JSON::toJson).collect(Collectors.joining("\n")));
  }

  private void wrongObjectsAreRefused(
      CrdProject project, List<PublishedCrd> definitions, List<Map<String, Object>> examples)
      throws Exception {
    Map<String, Object> right =
        examples.stream()
            .filter(example -> project.kind().equals(example.get("kind")))
            .findFirst()
            .orElseThrow();
    List<Map<String, Object>> wrong = new ArrayList<>();
    for (CrdProject.Change change : project.changes()) {
      wrong.add(Values.map(Values.merged(right, change.patch())));
    }
    wrong.addAll(some(project.wrongExamples(), definitions));
    String errors = kubectl.fails("create", "-f", file(named("wrong", wrong)));
    for (int i = 0; i < wrong.size(); i++) {
      assertThat(errors).contains("\"wrong-" + i + "\" is invalid: ");
    }
    assertThat(errors).contains(project.changes().stream().map(CrdProject.Change::error).toList());
  }

  private void isListed(PublishedCrd definition, List<Map<String, Object>> examples)
      throws Exception {
    List<String> lines = kubectl.ok("get", definition.resource()).lines().toList();
    assertThat(lines.getFirst().strip().replaceAll("\\s+", " "))
        .isEqualTo(definition.tableHeader());
    assertThat(lines.stream().skip(1).map(line -> line.split("\\s", 2)[0]))
        .containsExactlyInAnyOrderElementsOf(
            examples.stream()
                .filter(definition::describes)
                .map(example -> String.valueOf(Values.at(example, "metadata.name").orElseThrow()))
                .toList());
  }

  private void isExplained(PublishedCrd definition, String field) throws Exception {
    String explained =
        kubectl.ok(
            "explain",
            definition.plural() + "." + field,
            "--api-version=" + definition.apiVersion());
    assertThat(explained.replaceAll("\\s+", " "))
        .contains(definition.description(field).strip().replaceAll("\\s+", " "));
  }
}
