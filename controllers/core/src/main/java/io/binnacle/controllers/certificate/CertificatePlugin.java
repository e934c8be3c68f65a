package io.binnacle.controllers.certificate;

import io.binnacle.controllers.manifest.OptionalControllerFactory;
import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controllers of CertificateSigningRequests.
public final class CertificatePlugin implements Plugin {
  private static final String ACCOUNT = "certificate-controller";

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of(
                "certificatesigningrequest-approving-controller", CsrApprovingController::new)
            .withAliases(List.of("csrapproving"))
            .withServiceAccount(ACCOUNT),
        new ConfiguredControllerFactory<>(
            "certificatesigningrequest-signing-controller",
            List.of("csrsigning"),
            ACCOUNT,
            SigningSettings.class,
            CsrSigningController::new),
        KubeControllerFactory.of(
                "certificatesigningrequest-cleaner-controller", CsrCleanerController::new)
            .withAliases(List.of("csrcleaner"))
            .withServiceAccount(ACCOUNT),
        new OptionalControllerFactory<>(
            "kubelet-serving-approver-controller",
            KubeletServingSettings.class,
            KubeletServingApprover::new));
  }
}
