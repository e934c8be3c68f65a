package io.binnacle.admission.claimresize;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `persistent-volume-claim-resize`.
public final class PersistentVolumeClaimResizePlugin implements Plugin {
  private static final int ORDER = 1_400;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "persistent-volume-claim-resize",
            ORDER,
            context -> new PersistentVolumeClaimResize(context.objects())));
  }
}
