package io.binnacle.admission.imagepull;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `always-pull-images`.
public final class ImagePullPlugin implements Plugin {
  private static final int ORDER = 550;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of("always-pull-images", ORDER, _ -> new AlwaysPullImages()));
  }
}
