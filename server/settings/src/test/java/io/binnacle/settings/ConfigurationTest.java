package io.binnacle.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationTest {
  @TempDir Path folder;

  private Configuration fromFile(String yaml) throws Exception {
    Path file = Files.writeString(folder.resolve("b.yaml"), yaml);
    return Configuration.of(Map.of(), Map.of(), Optional.of(ConfigurationFile.read(file)));
  }

  @Test
  void theVariableForAServiceBinnacleEtcdIsNoPort() throws Exception {
    Map<String, String> inAPod = Map.of("BINNACLE_ETCD_PORT", "tcp://10.0.0.1:2379");
    assertThat(Configuration.of(Map.of(), inAPod, Optional.empty()).isSet(Setting.ETCD_PORT))
        .isFalse();
  }

  @Test
  void defaultsApplyToUnsetSettings() throws Exception {
    Configuration configuration = Configuration.of(Map.of(), Map.of(), Optional.empty());
    assertThat(configuration.number(Setting.SECURE_PORT)).isEqualTo(6443);
    assertThat(configuration.path(Setting.PLUGINS_DIR)).isEmpty();
    assertThat(configuration.isTrue(Setting.EPHEMERAL)).isFalse();
    assertThat(configuration.isSet(Setting.STORE)).isFalse();
    assertThat(configuration.sourceOf(Setting.STORE)).isEqualTo("--store");
  }

  @Test
  void aFlagWinsOverAVariableAndAVariableOverTheFile() throws Exception {
    ConfigurationFile file =
        ConfigurationFile.of(
            "b.yaml",
            ObjectValue.builder()
                .put("store", "file")
                .put("bind-address", "file")
                .put("data-dir", "file")
                .build());
    Configuration configuration =
        Configuration.of(
            Map.of(Setting.STORE, "flag"),
            Map.of("BINNACLE_STORE", "variable", "BINNACLE_BIND_ADDRESS", "variable"),
            Optional.of(file));
    assertThat(configuration.value(Setting.STORE)).isEqualTo(new SettingValue("flag", "--store"));
    assertThat(configuration.value(Setting.BIND_ADDRESS))
        .isEqualTo(new SettingValue("variable", "BINNACLE_BIND_ADDRESS"));
    assertThat(configuration.value(Setting.DATA_DIR))
        .isEqualTo(new SettingValue("file", "b.yaml: data-dir"));
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 127.0.0.1",
    "127.1, 127.0.0.1",
    "0, 0.0.0.0",
    "[::1], ::1",
    "2001:DB8::0:1, 2001:DB8::0:1",
    "fe80::1%eth0, fe80::1%eth0",
    "node_1.example.com., node_1.example.com.",
  })
  void anAddressIsTakenAsPeopleWriteIt(String written, String taken) throws Exception {
    assertThat(fromFile("bind-address: '" + written + "'").text(Setting.BIND_ADDRESS))
        .isEqualTo(taken);
  }

  @Test
  void listsAreWrittenWithCommasOrAsYamlLists() throws Exception {
    assertThat(fromFile("authorization-mode: [RBAC, AlwaysAllow]").list(Setting.AUTHORIZATION.mode))
        .containsExactly("RBAC", "AlwaysAllow");
    assertThat(fromFile("authorization-mode: RBAC, AlwaysAllow").list(Setting.AUTHORIZATION.mode))
        .containsExactly("RBAC", "AlwaysAllow");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tls-san: [api.example.com, '*.example.com', 127.1, '[2001:db8::1]']",
        "tls-san: 'api.example.com, *.example.com, 127.1, [2001:db8::1]'"
      })
  void certificateNamesAreNamesAndAddresses(String yaml) throws Exception {
    assertThat(fromFile(yaml).list(Setting.TLS_SAN))
        .containsExactly("api.example.com", "*.example.com", "127.0.0.1", "2001:db8::1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a:6443", "https://a", "*", "*.", "*.10.0.0.1", "a.*", "fe80::1%eth0", "a b"})
  void aCertificateCannotNameAnythingElse(String name) {
    assertThatThrownBy(() -> fromFile("tls-san: ['" + name + "']"))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("tls-san: \"" + name + "\" is not a list of names");
  }

  @Test
  void sectionsBelongToExtensionsByPointAndName() throws Exception {
    Configuration configuration = fromFile("storage: {memory: {compaction-interval: 1m}, h2: }");
    assertThat(configuration.section(ExtensionPoint.STORAGE, "memory"))
        .contains(ObjectValue.of("compaction-interval", Value.of("1m")));
    assertThat(configuration.section(ExtensionPoint.ADMISSION, "memory")).isEmpty();
  }

  @Test
  void anEmptyFileSetsNothing() throws Exception {
    assertThat(fromFile("# nothing\n").isSet(Setting.STORE)).isFalse();
  }

  record InvalidFile(String yaml, String complaint) {}

  static List<InvalidFile> invalidFiles() {
    return List.of(
        new InvalidFile("stor: h2", "b.yaml: stor: unknown key; did you mean \"store\"?"),
        new InvalidFile("store: h2\nstore: memory", "b.yaml: store: is set more than once"),
        new InvalidFile(
            "secure-port: 70000", "b.yaml: secure-port: \"70000\" is not a port: 0 to 65535"),
        new InvalidFile("secure-port: [1]", "b.yaml: secure-port: must not be a list"),
        new InvalidFile("ephemeral: 3", "b.yaml: ephemeral: \"3\" is not true or false"),
        new InvalidFile(
            "log-level: loud", "b.yaml: log-level: \"loud\" is not one of error, warn, info"),
        new InvalidFile(
            "service-cluster-ip-range: 10.96.0.0/8",
            "b.yaml: service-cluster-ip-range: \"10.96.0.0/8\" is not an IPv4 range"),
        new InvalidFile(
            "service-cluster-ip-range: 10.96.0.0/16,10.97.0.0/16",
            "b.yaml: service-cluster-ip-range: \"10.96.0.0/16,10.97.0.0/16\" is not an IPv4 range"),
        new InvalidFile("storage: {h2: 3}", "b.yaml: storage.h2: must be a YAML mapping"),
        new InvalidFile("```yaml\nstore: h2\n```", "; line 1 is a Markdown code fence"),
        new InvalidFile("store:\u00a0h2\nname: a", "; line 1 has a no-break space"),
        new InvalidFile("storage:\n\th2: {}", "; line 2 is indented with a tab"),
        new InvalidFile("\tstore: h2", "; line 1 is indented with a tab"),
        new InvalidFile("a: |\n  b\n  \tc\nd:\n  \te: f", "; line 5 is indented with a tab"),
        new InvalidFile("- a", "b.yaml: must be a YAML mapping"));
  }

  @ParameterizedTest
  @MethodSource("invalidFiles")
  void errorsNameFileAndKey(InvalidFile invalid) {
    assertThatThrownBy(() -> fromFile(invalid.yaml()))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(invalid.complaint());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aFileMayBeSavedWithAByteOrderMark(String encoding) throws Exception {
    Path file = folder.resolve("binnacle.yaml");
    Files.write(file, "\uFEFFstore: memory\r\n".getBytes(Charset.forName(encoding)));
    assertThat(ConfigurationFile.read(file).content().text("store")).hasValue("memory");
  }

  @Test
  void inputThatWouldBeIgnoredIsRejected() throws Exception {
    Path file = Files.writeString(folder.resolve("two.yaml"), "store: memory\n---\nstore: h2\n");
    assertThatThrownBy(() -> ConfigurationFile.read(file))
        .hasMessageContaining("two.yaml")
        .hasMessageContaining("line 3: unexpected content after the first document");
    Files.write(file, "data-dir: /tmp/gr\u00fcn".getBytes(StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> ConfigurationFile.read(file)).hasMessageContaining("UTF-8");
  }
}
