package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.codec.YamlLines;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A `KubeSchedulerConfiguration` file with which the scheduler can run.
///
/// @param notes the settings that have no effect, each with its file and line
public record SchedulerConfigurationFile(ObjectValue content, List<String> notes) {

  /// @throws SpiException with the file and line, if the scheduler cannot run with the file
  public static SchedulerConfigurationFile read(Path file, SchedulerExtensionServices services)
      throws SpiException {
    return parse(file.toString(), TextFile.read(file), services);
  }

  static SchedulerConfigurationFile parse(
      String name, String text, SchedulerExtensionServices services) throws SpiException {
    byte[] yaml = text.getBytes(StandardCharsets.UTF_8);
    try {
      Optional<ParsedDocument> only = onlyDocument(yaml);
      ParsedDocument first = only.isPresent() ? only.get() : YamlReader.parseFirstOfFile(yaml);
      SchedulerConfigurationFile file = validate(name, first, YamlLines.of(yaml), services);
      return only.isPresent()
          ? file
          : file.withNote(
              name + ": everything after the first YAML document is ignored, as by kube-scheduler");
    } catch (MalformedException e) {
      throw SpiException.misconfigured(name + ": " + e.getMessage());
    }
  }

  /// Returns empty unless the text is a single, well-formed document.
  private static Optional<ParsedDocument> onlyDocument(byte[] yaml) {
    try {
      return Optional.of(YamlReader.parseFile(yaml));
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  private SchedulerConfigurationFile withNote(String note) {
    return new SchedulerConfigurationFile(
        content, Stream.concat(notes.stream(), Stream.of(note)).toList());
  }

  private static SchedulerConfigurationFile validate(
      String name, ParsedDocument parsed, YamlLines lines, SchedulerExtensionServices services)
      throws SpiException {
    if (!(NumberNormalizer.normalize(parsed.value()) instanceof ObjectValue content)) {
      throw SpiException.misconfigured(
          name + ":" + lines.lineOf("") + ": must contain a " + ConfigurationSchema.KIND);
    }
    List<FieldError> found = new ArrayList<>();
    IgnoredFields ignored = new IgnoredFields(new ArrayList<>());
    ValidatedField root = ValidatedField.root(content, found).in(services.features());
    parsed.duplicates().forEach(path -> root.withPath(path).report("is specified twice"));
    ConfigurationSchema.check(root);
    if (found.isEmpty()) {
      new ConfigurationRules(services, ignored).check(root);
    }
    List<String> errors = describe(found, name, lines);
    if (!errors.isEmpty()) {
      throw SpiException.misconfigured(String.join("; ", errors));
    }
    return new SchedulerConfigurationFile(content, describe(ignored.notes(), name, lines));
  }

  private static List<String> describe(List<FieldError> findings, String name, YamlLines lines) {
    return findings.stream()
        .sorted(Comparator.comparingInt(finding -> lines.lineOf(finding.path())))
        .map(finding -> name + ":" + lines.lineOf(finding.path()) + ": " + finding)
        .toList();
  }
}
