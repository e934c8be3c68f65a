package io.binnacle.kernel.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.Plugin;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ServiceProviders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentedPluginTest {
  private static final String OTHER_CLASSES =
      """
      record Prices(Path file) implements AutoCloseable { public void close() {} }
      record Limits(TeamsPlugin.Config config) implements ValidatingAdmission {
        public boolean handles(Operation operation, GroupVersionResource resource, String subresource) { return false; }
        public Verdict validate(AdmissionRequest request) { return null; }
      }
      record Teams(Prices prices) implements Controller {
        public List<Trigger> triggers() { return List.of(); }
        public Result reconcile(ObjectKey key, ControllerClient client) { return null; }
      }
      """;

  @Test
  void theDeclarationInTheReferenceCompilesAndLoads(@TempDir Path folder, @TempDir Path scratch)
      throws IOException {
    String page = Files.readString(Checkout.resolve("docs/reference/plugin-api.md"));
    int start = page.indexOf("public final class TeamsPlugin");
    String imports =
        Stream.of(
                "java.util",
                "java.nio.file",
                "io.binnacle.spi",
                "io.binnacle.spi.admission",
                "io.binnacle.spi.controller",
                "io.binnacle.spi.model")
            .map(name -> "import " + name + ".*;")
            .collect(Collectors.joining());
    PluginJar.named("teams")
        .service("acme.TeamsPlugin")
        .emptyResource("acme/manifests.yaml")
        .source(
            "acme.TeamsPlugin",
            "package acme;"
                + imports
                + page.substring(start, page.indexOf("```", start))
                + OTHER_CLASSES)
        .write(folder.resolve("teams.jar"));

    try (PluginRegistry plugins =
        PluginRegistry.load(
            ServiceProviders.only(Plugin.class, List.of(), scratch),
            Optional.of(folder),
            PluginSections.NONE)) {
      assertThat(plugins.problems()).isEmpty();
      assertThat(plugins.names(ExtensionPoint.ADMISSION)).containsExactly("teams");
    }
  }
}
