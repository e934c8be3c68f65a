package io.binnacle.admission.imagepolicy;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.List;

/// Offers the admission plugin `image-policy-webhook`.
public final class ImagePolicyPlugin implements Plugin {

  private record Factory() implements AdmissionFactory<ImagePolicySettings> {
    @Override
    public String name() {
      return "image-policy-webhook";
    }

    @Override
    public int order() {
      return 600;
    }

    @Override
    public Class<ImagePolicySettings> configType() {
      return ImagePolicySettings.class;
    }

    @Override
    public AdmissionPlugin create(ImagePolicySettings settings, PluginContext context) {
      return new ImagePolicyWebhook(settings.imagePolicy(), context);
    }
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(new Factory());
  }
}
