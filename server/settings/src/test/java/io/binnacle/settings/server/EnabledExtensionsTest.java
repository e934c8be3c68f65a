package io.binnacle.settings.server;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.KebabCase;
import io.binnacle.settings.Setting;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.TestResources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EnabledExtensionsTest {
  private static final List<String> CERTIFICATES =
      List.of("certificate-approval", "certificate-signing", "certificate-subject-restriction");

  private static EnabledExtensions choices(Map<Setting<?>, String> flags) throws Exception {
    return EnabledExtensions.of(Configuration.of(flags, Map.of(), Optional.empty()));
  }

  private static List<String> admission(EnabledExtensions choices) {
    return choices.admission().stream().map(ExtensionChoice::name).toList();
  }

  @Test
  void certificateRequestsAreJudgedUnlessThatIsSwitchedOff() throws Exception {
    assertThat(admission(choices(Map.of()))).containsAll(CERTIFICATES);
    assertThat(
            admission(
                choices(
                    Map.of(
                        Setting.ADMISSION.disable,
                        "CertificateApproval,certificate-signing,CertificateSubjectRestriction"))))
        .isNotEmpty()
        .doesNotContainAnyElementsOf(CERTIFICATES);
  }

  @Test
  void theDefaultPluginsExist() throws Exception {
    try (PluginRegistry plugins =
        PluginRegistry.load(
            EnabledExtensionsTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE)) {
      choices(Map.of()).check(plugins);
    }
  }

  /// kube-apiserver has the service accounts' plugin always on, and the nodes' one off; here both
  /// depend on whether the server has the controllers and the authorizer that they belong to.
  private static final Set<String> ON_WHERE_NEEDED = Set.of("service-account", "node-restriction");

  /// Returns the names in the recorded list of kube-apiserver's plugins.
  ///
  /// @param defaults what follows the name: `on`, `off` or either
  private static List<String> upstreamPlugins(String defaults) throws Exception {
    Path file = TestResources.path(EnabledExtensionsTest.class, "admission-plugins.txt");
    return Files.readAllLines(file).stream()
        .map(line -> line.split(" ", -1))
        .filter(words -> !words[0].equals("#") && words[1].matches(defaults))
        .map(words -> KebabCase.of(words[0]))
        .toList();
  }

  @Test
  void theSameAdmissionPluginsAreOnAsInKubeApiserver() throws Exception {
    assertThat(admission(choices(Map.of())).stream().filter(not(ON_WHERE_NEEDED::contains)))
        .containsExactlyInAnyOrderElementsOf(
            upstreamPlugins("on").stream().filter(not(ON_WHERE_NEEDED::contains)).toList());
  }

  @Test
  void admissionPluginsHaveTheOrderOfKubeApiserver() throws Exception {
    try (PluginRegistry plugins =
        PluginRegistry.load(
            EnabledExtensionsTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE)) {
      Map<String, Integer> orders = new HashMap<>();
      for (String name : plugins.names(ExtensionPoint.ADMISSION)) {
        ExtensionChoice choice = new ExtensionChoice(name, ObjectValue.empty(), name, name);
        orders.put(
            name,
            ((AdmissionFactory<?>) plugins.factory(ExtensionPoint.ADMISSION, choice)).order());
      }

      List<String> inOrder =
          orders.keySet().stream().sorted(Comparator.comparing(orders::get)).toList();

      assertThat(inOrder).isEqualTo(upstreamPlugins("on|off"));
      assertThat(orders.values()).doesNotHaveDuplicates();
    }
  }

  static List<Setting<?>> admissionSettings() {
    return List.of(Setting.ADMISSION.enable, Setting.ADMISSION.disable);
  }

  @ParameterizedTest
  @MethodSource("admissionSettings")
  void rejectsUnknownAdmissionPlugin(Setting<?> setting) throws Exception {
    try (PluginRegistry plugins =
        PluginRegistry.load(
            EnabledExtensionsTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE)) {
      assertThatThrownBy(() -> choices(Map.of(setting, "LimitRangr")).check(plugins))
          .hasMessageStartingWith(setting.flag() + ": unknown admission plugin \"limit-rangr\"");
    }
  }
}
