package io.binnacle.distribution.jar;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The admission plugin `busy`, which computes on each PodTemplate until the working directory has
/// the file `release`.
public final class BusyPlugin
    implements Plugin, AdmissionFactory<BusyPlugin.Config>, ValidatingAdmission {
  static final String COMPUTING = "a request computes";

  public record Config() {}

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(this);
  }

  @Override
  public String name() {
    return "busy";
  }

  @Override
  public Class<Config> configType() {
    return Config.class;
  }

  @Override
  public AdmissionPlugin create(Config config, PluginContext context) {
    return this;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return resource.resource().equals("podtemplates");
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    System.out.println(COMPUTING);
    while (Files.notExists(Path.of("release"))) {
      Thread.onSpinWait();
    }
    return Verdict.allowed();
  }
}
