package io.binnacle.compatibility;

import io.binnacle.testing.Checkout;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Installs the pytest plugin's wheel, and runs its example and its own tests.
@Tag(Tier.FULL)
class PytestPluginIT {
  private static final Path PLUGIN = Checkout.resolve("kits/clients/python");
  private static final Path VENV = ModulePaths.CLIENTS.resolve("pytest");

  @Test
  void theExampleAndTheTestsOfThePluginPass(@TempDir Path folder) throws Exception {
    PytestProject project = new PytestProject(PLUGIN, VENV, folder);
    project.install(project.wheelOfJar());
    project.assertExampleAndTestsPass();
  }
}
