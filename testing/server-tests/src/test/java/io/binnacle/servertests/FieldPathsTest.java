package io.binnacle.servertests;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.patch.JsonPatch;
import io.binnacle.apimachinery.schema.AnySchema;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.controllers.ControllersPlugin;
import io.binnacle.controllers.common.BuiltInController;
import io.binnacle.controllers.hollownode.HollowNodesPlugin;
import io.binnacle.controllers.scheduler.SchedulerPlugin;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.servertests.LiteralPaths.LiteralPath;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks the literal field paths that remain in controllers, admission plugins and the libraries
/// against the Kubernetes schemas. At run time, a misspelled field only looks absent.
class FieldPathsTest {
  /// The packages and classes that read documents for which the server has no schema.
  private static final List<String> WITHOUT_SCHEMA =
      List.of(
          // The operations of RFC 6902.
          "io.binnacle.apimachinery.patch.JsonPatch",
          // The stored form of an object, which has a field that the API hides.
          "io.binnacle.apimachinery.rawextension.EmbeddedJson",
          // metrics.k8s.io and the other APIs of metrics, which extension API servers serve.
          "io.binnacle.controllers.autoscaler.MetricsApis",
          // A KubeletConfiguration.
          "io.binnacle.controllers.kubeadm.JoinManifests",
          // KubeSchedulerConfiguration and the arguments of its plugins.
          "io.binnacle.controllers.scheduler.configuration.",
          "io.binnacle.controllers.scheduler.extender.",
          "io.binnacle.controllers.scheduler.framework.UtilizationShape",
          "io.binnacle.controllers.scheduler.queue.PodBackoff",
          "io.binnacle.controllers.scheduler.volumes.VolumeBinding",
          "io.binnacle.controllers.scheduler.plugins.ResourceScore");

  /// The key of a label, an annotation or a Secret's data, such as `tls.crt`, or a patch directive.
  /// No field name has such characters.
  private static final Pattern MAP_KEY = Pattern.compile(".*[-./_$].*");

  @Test
  void everyLiteralPathExistsInTheSchemas() throws Exception {
    List<ClassModel> checked = new ArrayList<>();
    for (Class<?> member :
        List.of(
            ControllersPlugin.class,
            SchedulerPlugin.class,
            HollowNodesPlugin.class,
            BuiltInController.class,
            AdmissionErrors.class,
            PodResources.class,
            JsonPatch.class)) {
      checked.addAll(moduleOf(member));
    }
    List<LiteralPath> paths = pathsIn(checked);
    List<LiteralPath> unknown = paths.stream().filter(path -> !exists(path)).toList();

    assertThat(paths).hasSizeGreaterThan(300);
    assertThat(unknown)
        .filteredOn(path -> WITHOUT_SCHEMA.stream().noneMatch(path.className()::startsWith))
        .as("paths that no Kubernetes type has")
        .isEmpty();
    assertThat(WITHOUT_SCHEMA)
        .as("each exemption is still needed")
        .allMatch(name -> unknown.stream().anyMatch(path -> path.className().startsWith(name)));
  }

  @Test
  void findsTypos() throws IOException {
    assertThat(pathsIn(List.of(read(Example.class))))
        .filteredOn(path -> !exists(path))
        .extracting(path -> String.join(".", path.steps()))
        .containsExactlyInAnyOrder(
            "status.availableReplica",
            "stauts.phase",
            "spec.containers.name",
            "spec.*.nodeSelecter",
            "metdata",
            "readyReplica");
  }

  /// Paths in each form that the check understands, correct and misspelled.
  static final class Example {
    private static final String MISSPELLED = "stauts";

    private Example() {}

    static List<Object> correct(ObjectValue object, String step) {
      return List.of(
          object.integer("status", "availableReplicas"),
          object.hasTextAt("Running", "status", "phase"),
          object.text("metadata", "labels", "app"),
          object.text("example.com/label"),
          object.object("spec", step, "spec"),
          count(object, "readyReplicas"));
    }

    static List<Object> misspelled(ObjectValue object, String step) {
      return List.of(
          object.integer("status", "availableReplica"),
          object.hasTextAt("Running", MISSPELLED, "phase"),
          object.text("spec", "containers", "name"),
          object.object("spec", "%sTemplate".formatted(step), "nodeSelecter"),
          object.has("metdata"),
          count(object, "readyReplica"));
    }

    private static long count(ObjectValue object, String field) {
      return object.integer("status", field).orElse(0L);
    }
  }

  /// A path can start at any type, since code also holds parts of objects, and at any map.
  private static boolean exists(LiteralPath path) {
    List<String> steps = path.steps();
    return (steps.size() == 1 && MAP_KEY.matcher(steps.getFirst()).matches())
        || KubernetesRelease.LATEST.schemas().all().stream().anyMatch(type -> has(type, steps));
  }

  private static boolean has(Schema schema, List<String> steps) {
    if (steps.isEmpty()) {
      return true;
    }
    String step = steps.getFirst();
    List<String> rest = steps.subList(1, steps.size());
    return switch (schema) {
      case StructSchema struct when step.equals(LiteralPaths.ANY_STEP) ->
          struct.fields().stream()
              .map(Field::schema)
              // Otherwise some map or untyped field would accept every typo after this step.
              .filter(type -> rest.isEmpty() || type instanceof StructSchema)
              .anyMatch(type -> has(type, rest));
      case StructSchema struct ->
          struct.field(step).filter(field -> has(field.schema(), rest)).isPresent();
      case MapSchema map -> has(map.value(), rest);
      case AnySchema _ -> true;
      case ListSchema _, ScalarSchema _ -> false;
    };
  }

  private static List<LiteralPath> pathsIn(List<ClassModel> classes) throws IOException {
    LiteralPaths paths =
        new LiteralPaths(
            Stream.concat(classes.stream(), Stream.of(read(ObjectValue.class))).toList());
    return classes.stream().flatMap(type -> paths.in(type).stream()).toList();
  }

  private static ClassModel read(Class<?> type) throws IOException {
    String name = "/" + type.getName().replace('.', '/') + ".class";
    try (InputStream bytes = Objects.requireNonNull(type.getResourceAsStream(name))) {
      return ClassFile.of().parse(bytes.readAllBytes());
    }
  }

  /// Returns the classes of a module, which Maven provides as a directory or as a jar.
  private static List<ClassModel> moduleOf(Class<?> member) throws IOException, URISyntaxException {
    Path location = Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI());
    if (Files.isDirectory(location)) {
      return classesBelow(location);
    }
    try (FileSystem jar = FileSystems.newFileSystem(location)) {
      return classesBelow(jar.getPath("/"));
    }
  }

  private static List<ClassModel> classesBelow(Path root) throws IOException {
    List<ClassModel> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        classes.add(ClassFile.of().parse(file));
      }
    }
    return classes;
  }
}
