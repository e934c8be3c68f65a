package io.binnacle.settings.server;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.files.FileErrors;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.KebabCase;
import io.binnacle.settings.Setting;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The file of `--admission-control-config-file`: kube-apiserver's `AdmissionConfiguration`, which
/// has the configurations of admission plugins or names their files. Immutable.
///
/// @param sections the sections of the enabled plugins, by their names
/// @param warnings a line for each part that has no effect, which kube-apiserver ignores too
record AdmissionControlFile(Map<String, AdmissionSection> sections, List<String> warnings) {
  private static final Set<String> TYPES =
      Set.of("apiserver.config.k8s.io/v1", "apiserver.k8s.io/v1alpha1");

  /// The plugins whose configurations may also be the whole file, by the member in which each is.
  private static final Map<String, String> WITHOUT_KIND =
      Map.of(
          "imagePolicy",
          "image-policy-webhook",
          "podNodeSelectorPluginConfig",
          "pod-node-selector");

  AdmissionControlFile {
    sections = Map.copyOf(sections);
    warnings = List.copyOf(warnings);
  }

  /// Reads the file that the configuration names; without one there are no sections.
  ///
  /// @param enabled the names of the enabled plugins
  static AdmissionControlFile of(Configuration configuration, List<String> enabled)
      throws ConfigurationException {
    Optional<Path> file = configuration.path(Setting.ADMISSION.configFile);
    return file.isEmpty()
        ? new AdmissionControlFile(Map.of(), List.of())
        : read(file.get(), enabled::contains);
  }

  /// Returns the choice of a plugin with the section that this file has for it.
  ///
  /// @throws ConfigurationException when the configuration file has one too
  ExtensionChoice configure(ExtensionChoice choice) throws ConfigurationException {
    AdmissionSection section = sections.get(choice.name());
    if (section == null) {
      return choice;
    }
    if (!choice.section().isEmpty()) {
      throw new ConfigurationException(
          section.path(), "\"" + choice.name() + "\" is also configured in " + choice.path());
    }
    return new ExtensionChoice(choice.name(), section.content(), section.path(), choice.chosenBy());
  }

  private static AdmissionControlFile read(Path file, Predicate<String> isEnabled)
      throws ConfigurationException {
    ObjectValue content = readObject(file);
    String source = file.toString();
    if (!content.has("kind") && WITHOUT_KIND.keySet().stream().anyMatch(content::has)) {
      return withoutKind(content, source);
    }
    if (!TYPES.contains(content.text("apiVersion").orElse(""))
        || !content.text("kind").orElse("").equals("AdmissionConfiguration")) {
      throw new ConfigurationException(
          source, "must be an AdmissionConfiguration of apiserver.config.k8s.io/v1");
    }
    refuseUnknown(content, Set.of("apiVersion", "kind", "plugins"), source);
    Map<String, AdmissionSection> sections = new LinkedHashMap<>();
    Set<String> seen = new HashSet<>();
    List<String> warnings = new ArrayList<>();
    List<Value> plugins =
        member(content, "plugins", ListValue.class, "a list", source + ": ")
            .orElse(ListValue.empty())
            .items();
    for (int i = 0; i < plugins.size(); i++) {
      String path = source + ": plugins[" + i + "]";
      ObjectValue plugin = entry(plugins.get(i), path);
      String name = KebabCase.of(plugin.text("name").orElse(""));
      if (!isEnabled.test(name)) {
        warnings.add(path + ": has no effect, because no plugin \"" + name + "\" is enabled");
      } else if (!seen.add(name)) {
        warnings.add(path + ": has no effect, because an earlier entry is for \"" + name + "\"");
      } else {
        Optional<AdmissionSection> section = section(file, plugin, path);
        if (section.isPresent()) {
          sections.put(name, section.get().converted(name, warnings::add));
        }
      }
    }
    return new AdmissionControlFile(sections, warnings);
  }

  private static ObjectValue entry(Value item, String path) throws ConfigurationException {
    if (item == NullValue.NULL) {
      return ObjectValue.empty();
    }
    if (!(item instanceof ObjectValue plugin)) {
      throw new ConfigurationException(path, "must be a YAML mapping");
    }
    refuseUnknown(plugin, Set.of("name", "path", "configuration"), path);
    return plugin;
  }

  private static AdmissionControlFile withoutKind(ObjectValue content, String source)
      throws ConfigurationException {
    Map<String, AdmissionSection> sections = new LinkedHashMap<>();
    List<String> warnings = new ArrayList<>();
    for (int i = 0; i < content.size(); i++) {
      String plugin = WITHOUT_KIND.get(content.nameAt(i));
      if (plugin == null) {
        warnings.add(source + ": " + content.nameAt(i) + ": is unknown, and has no effect");
      } else {
        ObjectValue section = ObjectValue.of(content.nameAt(i), content.valueAt(i));
        sections.put(
            plugin, new AdmissionSection(section, source).converted(plugin, warnings::add));
      }
    }
    return new AdmissionControlFile(sections, warnings);
  }

  private static void refuseUnknown(ObjectValue object, Set<String> known, String path)
      throws ConfigurationException {
    for (String member : object.names()) {
      if (!known.contains(member)) {
        throw new ConfigurationException(path, "unknown field \"" + member + "\"");
      }
    }
  }

  /// Returns a member of an object; empty if it is absent or null.
  private static <T extends Value> Optional<T> member(
      ObjectValue object, String name, Class<T> type, String expected, String parent)
      throws ConfigurationException {
    Optional<Value> value = object.get(name).filter(found -> found != NullValue.NULL);
    if (value.isPresent() && !type.isInstance(value.get())) {
      throw new ConfigurationException(parent + name, "must be " + expected);
    }
    return value.map(type::cast);
  }

  /// Returns what a plugin's entry has in `configuration`, or in the file that `path` names,
  /// relative to the folder of this file.
  private static Optional<AdmissionSection> section(Path file, ObjectValue plugin, String path)
      throws ConfigurationException {
    Optional<ObjectValue> configuration =
        member(plugin, "configuration", ObjectValue.class, "a YAML mapping", path + ".");
    if (configuration.isPresent()) {
      return Optional.of(new AdmissionSection(configuration.get(), path + ".configuration"));
    }
    Optional<String> name =
        member(plugin, "path", TextValue.class, "a string", path + ".")
            .map(TextValue::text)
            .filter(text -> !text.isEmpty());
    if (name.isEmpty()) {
      return Optional.empty();
    }
    try {
      Path other = file.toAbsolutePath().resolveSibling(name.get());
      ObjectValue content = readObject(other);
      return Optional.of(
          new AdmissionSection(
              content, other + ": " + content.text("kind").orElse("configuration")));
    } catch (InvalidPathException e) {
      throw new ConfigurationException(path + ".path", "is not a valid file name");
    }
  }

  private static ObjectValue readObject(Path file) throws ConfigurationException {
    try {
      ParsedDocument parsed = YamlReader.parseFile(Files.readAllBytes(file));
      if (!parsed.duplicates().isEmpty()) {
        throw new ConfigurationException(
            file.toString(), parsed.duplicates().getFirst() + " is set more than once");
      }
      if (parsed.value() instanceof ObjectValue object) {
        return object;
      }
      throw new ConfigurationException(file.toString(), "must be a YAML mapping");
    } catch (IOException e) {
      throw new ConfigurationException(file.toString(), "cannot be read: " + FileErrors.reason(e));
    } catch (MalformedException e) {
      throw new ConfigurationException(file.toString(), String.valueOf(e.getMessage()));
    }
  }
}
