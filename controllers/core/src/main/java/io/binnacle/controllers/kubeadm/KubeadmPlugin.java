package io.binnacle.controllers.kubeadm;

import io.binnacle.controllers.manifest.OptionalControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers `kubeadm-controller` and `addon-controller`.
public final class KubeadmPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new OptionalControllerFactory<>(
            "kubeadm-controller", KubeadmSettings.class, KubeadmController::of),
        new OptionalControllerFactory<>(
            "addon-controller",
            AddonSettings.class,
            (settings, _) -> new AddonController(settings)));
  }
}
