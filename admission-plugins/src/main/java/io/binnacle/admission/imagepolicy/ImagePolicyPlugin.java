package io.binnacle.admission.imagepolicy;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `image-policy-webhook`.
public final class ImagePolicyPlugin implements Plugin {
  private static final int ORDER = 600;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        new SimpleAdmissionFactory<>(
            "image-policy-webhook",
            ORDER,
            ImagePolicySettings.class,
            (settings, context) -> new ImagePolicyWebhook(settings.imagePolicy(), context)));
  }
}
