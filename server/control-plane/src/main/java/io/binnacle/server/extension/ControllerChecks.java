package io.binnacle.server.extension;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ConfigurationReport;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the configuration of controllers, which are otherwise created only after startup.
public final class ControllerChecks {
  private static final Logger LOG = LoggerFactory.getLogger(ControllerChecks.class);

  private final ControllerOptions options;
  private final Extensions extensions;

  public ControllerChecks(ControllerOptions options, Extensions extensions) {
    this.options = options;
    this.extensions = extensions;
  }

  /// Logs the mistakes and notes.
  ///
  /// @throws SpiException if the server must not start
  public void atStartup() throws SpiException {
    for (ExtensionChoice choice : configured()) {
      ConfigurationReport report = extensions.checkController(choice, _ -> new EmptyInformer());
      for (String mistake : report.mistakes()) {
        LOG.atWarn()
            .addKeyValue("controller", choice.name())
            .addKeyValue("cause", mistake)
            .log("INVALID CONFIGURATION: the controller may not work as intended; fix this error");
      }
      for (String note : report.notes()) {
        LOG.atInfo()
            .addKeyValue("controller", choice.name())
            .addKeyValue("note", note)
            .log("a setting has no effect");
      }
    }
  }

  /// Fails as [#atStartup] does, but logs nothing.
  public void quietly() throws SpiException {
    for (ExtensionChoice choice : configured()) {
      extensions.checkController(choice, _ -> new EmptyInformer());
    }
  }

  /// Checks for `config check`, which also creates each controller without starting it.
  ///
  /// @param serverKeys the directory of the server's certificates and keys
  /// @return the notes
  /// @throws SpiException for any mistake
  public List<String> strictly(Path serverKeys) throws SpiException {
    List<String> notes = new ArrayList<>();
    for (ExtensionChoice choice : configured()) {
      ConfigurationReport report = extensions.checkController(choice, _ -> new EmptyInformer());
      if (!report.mistakes().isEmpty()) {
        throw SpiException.misconfigured(String.join("; ", report.mistakes()));
      }
      notes.addAll(report.notes());
      try {
        extensions.tryController(choice, _ -> new EmptyInformer());
      } catch (SpiException e) {
        // Controllers default to the server's own keys, which the first startup creates.
        if (!String.valueOf(e.getMessage()).contains(serverKeys.toString())) {
          throw new SpiException(e.kind(), e.code(), choice.path() + ": " + e.getMessage(), e);
        }
      }
    }
    return List.copyOf(notes);
  }

  private List<ExtensionChoice> configured() throws SpiException {
    List<ExtensionChoice> configured = new ArrayList<>();
    for (ExtensionChoice choice : options.enabled()) {
      LoadedPlugin plugin = extensions.plugins().pluginOf(ExtensionPoint.CONTROLLERS, choice);
      if (!choice.section().isEmpty()
          || plugin.shares(
              extensions.plugins().factory(ExtensionPoint.CONTROLLERS, choice).configType())) {
        configured.add(choice);
      }
    }
    return configured;
  }

  /// The informer of a controller that never runs.
  private record EmptyInformer() implements Informer {
    @Override
    public boolean hasSynced() {
      return false;
    }

    @Override
    public Optional<ObjectValue> get(ObjectKey key) {
      return Optional.empty();
    }

    @Override
    public List<ObjectValue> list(String namespace) {
      return List.of();
    }

    @Override
    public Index index(Function<ObjectValue, ? extends Collection<String>> values) {
      return _ -> List.of();
    }
  }
}
