package io.binnacle.kernel.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.Plugin;
import io.binnacle.testing.ServiceProviders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each plugin is compiled against stand-ins for types of SPI 1.6, which its jar then leaves out.
class LinkCheckTest {
  @TempDir private Path folder;
  @TempDir private Path scratch;

  private PluginRegistry load(String spiType, String declaration, String members)
      throws IOException {
    String type = "io.binnacle.spi." + spiType;
    PluginJar.named("acme")
        .service("acme.AcmePlugin")
        .source(type, "package " + type.replaceFirst("\\.\\w+$", "") + "; " + declaration)
        .leaveOut(type)
        .source(
            "acme.AcmePlugin",
            "package acme; import "
                + type
                + "; public final class AcmePlugin implements io.binnacle.spi.Plugin { "
                + members
                + " }")
        .source("acme.Unused", "package acme; final class Unused { " + type + " field; }")
        .write(folder.resolve("acme.jar"));
    return PluginRegistry.load(
        ServiceProviders.only(Plugin.class, List.of(), scratch),
        Optional.of(folder),
        PluginSections.NONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          controller.ChangeTrigger | public class ChangeTrigger {} | static class Later { ChangeTrigger trigger; } | it uses ChangeTrigger: use Trigger
          PeerNetwork | public interface PeerNetwork { void gone(int times); } | void call(PeerNetwork peers) { peers.gone(1); } | it uses PeerNetwork.gone(int): see the changelog
          controller.Controller | public interface Controller {} | static class Idle implements Controller {} | it does not implement Controller.triggers(): return the triggers
          controller.Controller | public interface Controller { void reconcile(); } | Controller idle = () -> {}; | it does not implement Controller.triggers()
          admission.Mutation | public interface Mutation {} | static abstract class Both implements io.binnacle.spi.admission.MutatingAdmission { public Mutation mutate(io.binnacle.spi.admission.AdmissionRequest r, io.binnacle.spi.admission.AdmissionContext c) { return null; } } | it overrides MutatingAdmission.mutate(AdmissionRequest, AdmissionContext): implement only
          """)
  void aJarThatDoesNotLinkPreventsStartup(
      String spiType, String declaration, String members, String problem) throws IOException {
    try (PluginRegistry plugins = load(spiType, declaration, members)) {
      assertThatThrownBy(plugins::checkPlugins)
          .hasMessageContainingAll("acme.jar: is built for SPI 1.0", problem);
    }
  }

  @Test
  void aClassThatThePluginNeverUsesDoesNotCount() throws IOException {
    try (PluginRegistry plugins =
        load("controller.ChangeTrigger", "public class ChangeTrigger {}", "")) {
      assertThat(plugins.problems()).isEmpty();
    }
  }
}
