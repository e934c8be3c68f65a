package io.binnacle.servertests.fuzz;

import static io.binnacle.servertests.fuzz.Internals.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.cli.takeover.SettingsCheck;
import io.binnacle.clients.egress.EgressConfiguration;
import io.binnacle.encryption.EncryptionConfiguration;
import io.binnacle.kernel.plugin.ConfigBinder;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.observability.tracing.TracingConfiguration;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.server.options.authorization.AuthorizationConfiguration;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ConfigurationFile;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A configuration file that Kubernetes loads, loads here. Two files that mean the same to it mean
/// the same here. `testing/compatibility/README.md` tells how the variants are recorded.
@Tag(Tier.FULL)
class ConfigurationFileVariantsTest {
  private static final String KUBECONFIG =
      """
      {apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}],
       clusters: [{name: a, cluster: {server: "https://127.0.0.1:1"}}], users: [{name: a, user: {token: a}}]}
      """;

  /// Documented differences. Kubernetes starts with these, and then rejects pods or ignores them.
  private static final Pattern REPORTED_AT_STARTUP =
      Pattern.compile(
          "file: must be a map|invalid selector|match-scopes\\[0](\\.scope-name: is required|:"
              + " operator)");

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          admission      | {admission-control-config-file: FILE, enable-admission-plugins: [EventRateLimit, ImagePolicyWebhook, PodNodeSelector, PodTolerationRestriction]}
          audit          | {audit-policy-file: FILE, audit-log-path: "-"}
          authentication | {authentication-config: FILE}
          authorization  | {authorization-config: FILE}
          egress         | {egress-selector-config-file: FILE}
          encryption     | {encryption-provider-config: FILE}
          scheduler      | {controllers: {scheduler: {config: FILE}}}
          tracing        | {tracing-config-file: FILE}
          """)
  void variantsLoadWithTheSameMeaning(String type, String settings) throws Throwable {
    Files.writeString(folder.resolve("kubeconfig"), KUBECONFIG);
    Path file = folder.resolve("file");
    ObjectValue content =
        FileParsers.object(
                settings.replace("FILE", file.toString()).getBytes(StandardCharsets.UTF_8))
            .with("name", Value.of("a"))
            .with("data-dir", Value.of(folder.resolve("data").toString()));
    List<String> problems = new ArrayList<>();
    Map<String, Map.Entry<String, Object>> firstWithMeaning = new HashMap<>();

    try (PluginRegistry plugins =
        PluginRegistry.load(getClass().getClassLoader(), Optional.empty(), PluginSections.NONE)) {
      for (ObjectValue variant : recorded(type)) {
        String name = variant.text("variant").orElseThrow();
        Files.writeString(
            file,
            JsonWriter.text(variant.get("content").orElseThrow())
                .replace("$FILES", folder.toString()));
        List<String> errors = SettingsCheck.run("settings", content, plugins);
        if (!errors.isEmpty()) {
          if (!REPORTED_AT_STARTUP.matcher(errors.getFirst()).find()) {
            problems.add(name + ": " + errors.getFirst());
          }
          continue;
        }
        Object meaning = meaningOf(type, file, content, plugins);
        Map.Entry<String, Object> first =
            firstWithMeaning.computeIfAbsent(
                variant.text("meaning").orElseThrow(), _ -> Map.entry(name, meaning));
        if (!first.getValue().equals(meaning)) {
          problems.add(name + ": differs from " + first.getKey());
        }
      }
    }

    assertThat(problems).isEmpty();
    assertThat(firstWithMeaning).hasSizeGreaterThan(1);
  }

  /// The readers of the other two types return programs, which cannot be compared.
  private static Object meaningOf(
      String type, Path file, ObjectValue settings, PluginRegistry plugins) throws Throwable {
    return switch (type) {
      case "admission" -> admissionSettings(settings, plugins);
      case "audit" -> call("audit.AuditPolicyReader.read", file);
      case "authorization" -> AuthorizationConfiguration.of(ObjectFile.read(file));
      case "egress" -> EgressConfiguration.of(ObjectFile.read(file));
      case "encryption" -> EncryptionConfiguration.of(ObjectFile.read(file), Optional.empty());
      case "tracing" -> TracingConfiguration.of(ObjectFile.read(file));
      default -> "loaded";
    };
  }

  private static List<Record> admissionSettings(ObjectValue settings, PluginRegistry plugins)
      throws SpiException {
    Configuration configuration =
        Configuration.of(
            Map.of(), Map.of(), Optional.of(new ConfigurationFile("settings", settings)));
    List<Record> bound = new ArrayList<>();
    for (ExtensionChoice choice : EnabledExtensions.of(configuration).admission()) {
      bound.add(
          ConfigBinder.bind(
              plugins.factory(ExtensionPoint.ADMISSION, choice).configType(),
              choice.section(),
              choice.path()));
    }
    return bound;
  }

  private static List<ObjectValue> recorded(String type) throws IOException {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                new GZIPInputStream(
                    Objects.requireNonNull(
                        ConfigurationFileVariantsTest.class.getResourceAsStream(
                            "configuration-files.jsonl.gz"))),
                StandardCharsets.UTF_8))) {
      return lines
          .lines()
          .map(line -> JsonReader.readStored(line.getBytes(StandardCharsets.UTF_8)))
          .filter(variant -> variant.hasTextAt(type, "type"))
          .toList();
    }
  }
}
