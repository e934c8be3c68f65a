package io.binnacle.server.authorization;

import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.options.authorization.AuthorizationConfiguration;
import io.binnacle.server.options.authorization.AuthorizationConfiguration.Entry;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/// The authorizers that an AuthorizationConfiguration file names. A changed file can add and remove
/// webhooks and change the order, but must name the same authorizers of other types. Confined to
/// the thread that loads the file.
public final class ConfiguredAuthorizers {
  private final Path file;
  private final List<ExtensionChoice> sections;
  private final AuthorizerSource source;
  private final AuthorizationMetrics metrics;
  private final KubernetesFeatures features;

  /// The started authorizers, by their entries in the file.
  private final Map<Entry, Authorizer> started = new HashMap<>();

  /// The types other than webhooks that the file named at the start, and must always name.
  private final Set<String> requiredTypes = new TreeSet<>();

  /// Creates and starts an authorizer.
  public interface AuthorizerSource {
    Authorizer start(ExtensionChoice choice) throws SpiException;
  }

  /// @param sections the configuration of the authorizers that need one, such as `abac`
  public ConfiguredAuthorizers(
      Path file,
      List<ExtensionChoice> sections,
      AuthorizerSource source,
      AuthorizationMetrics metrics,
      KubernetesFeatures features) {
    this.features = features;
    this.file = file;
    this.sections = List.copyOf(sections);
    this.source = source;
    this.metrics = metrics;
  }

  /// Starts the authorizers of the options.
  ///
  /// @return a supplier of the current authorizers, which change with the file if there is one
  public static Supplier<List<Authorizer>> start(
      ServerOptions options, Extensions extensions, FileWatcher files, AuthorizationMetrics metrics)
      throws SpiException {
    KubernetesFeatures features = options.features();
    AuthorizerSource source = choice -> extensions.start(ExtensionPoint.AUTHORIZATION, choice);
    if (options.authorizationFile().isPresent()) {
      Path file = options.authorizationFile().get();
      ConfiguredAuthorizers configured =
          new ConfiguredAuthorizers(file, options.authorizers(), source, metrics, features);
      return files.watch(List.of(file), configured::load);
    }
    List<Authorizer> authorizers = new ArrayList<>();
    for (ExtensionChoice choice : options.authorizers()) {
      authorizers.add(startMode(choice, extensions, metrics, features));
    }
    return () -> authorizers;
  }

  /// Starts one authorizer of `--authorization-mode`.
  private static Authorizer startMode(
      ExtensionChoice choice,
      Extensions extensions,
      AuthorizationMetrics metrics,
      KubernetesFeatures features)
      throws SpiException {
    String type = AuthorizationConfiguration.typeOf(choice.name());
    String name = type.toLowerCase(Locale.ROOT);
    Authorizer authorizer = extensions.start(ExtensionPoint.AUTHORIZATION, choice);
    // kube-apiserver calls the webhook of --authorization-mode "default".
    String inReasons = name.equals("webhook") ? "default" : name;
    return metrics.withCounters(type, name, NamedAuthorizer.of(inReasons, authorizer, features));
  }

  /// Reads the file and returns its authorizers in their order. Those of the last valid file remain
  /// in use when it fails.
  ///
  /// @throws SpiException naming the file and what is wrong, in kube-apiserver's words
  public List<Authorizer> load() throws SpiException {
    boolean isReload = !started.isEmpty();
    return ObjectFile.load(file, metrics.configuration(), isReload, this::start);
  }

  private List<Authorizer> start(ObjectValue content) throws SpiException {
    AuthorizationConfiguration configuration = AuthorizationConfiguration.of(content);
    Set<String> configured = new TreeSet<>();
    for (Entry entry : configuration.authorizers()) {
      if (entry.webhook().isEmpty()) {
        configured.add(entry.type());
      }
    }
    if (started.isEmpty()) {
      requiredTypes.addAll(configured);
    }
    checkTypes(configured);
    List<Authorizer> authorizers = new ArrayList<>();
    for (int i = 0; i < configuration.authorizers().size(); i++) {
      Entry entry = configuration.authorizers().get(i);
      Authorizer authorizer = started.get(entry);
      if (authorizer == null) {
        authorizer = start(entry, i);
        started.put(entry, authorizer);
      }
      authorizers.add(authorizer);
    }
    started.keySet().retainAll(configuration.authorizers());
    return authorizers;
  }

  private void checkTypes(Set<String> configured) throws SpiException {
    Set<String> missing = new TreeSet<>(requiredTypes);
    missing.removeAll(configured);
    if (!missing.isEmpty()) {
      throw SpiException.misconfigured("missing required types: " + missing);
    }
    for (String type : configured) {
      if (!requiredTypes.contains(type)) {
        throw SpiException.misconfigured(
            "authorizer type "
                + type
                + " is not allowed if it was not enabled at initial server"
                + " startup");
      }
    }
  }

  private Authorizer start(Entry entry, int index) throws SpiException {
    ObjectValue section =
        entry
            .webhook()
            .map(webhook -> webhook.section(entry.name()))
            .orElseGet(
                () ->
                    sections.stream()
                        .filter(choice -> choice.name().equals(entry.plugin()))
                        .map(ExtensionChoice::section)
                        .findFirst()
                        .orElse(ObjectValue.empty()));
    String path = "authorizers[" + index + "]";
    try {
      Authorizer authorizer =
          source.start(
              new ExtensionChoice(
                  entry.plugin(),
                  section,
                  ExtensionPoint.AUTHORIZATION.key() + "." + entry.plugin(),
                  file.toString()));
      return metrics.withCounters(
          entry.type(), entry.name(), NamedAuthorizer.of(entry.name(), authorizer, features));
    } catch (SpiException e) {
      throw entry.webhook().isPresent()
          ? SpiException.misconfigured(path + "." + e.getMessage())
          : e;
    }
  }
}
