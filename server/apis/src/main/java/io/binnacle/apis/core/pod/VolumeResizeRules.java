package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.spi.value.ObjectValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// Validates the volumes in the resize of a pod, which may only change the `sizeLimit` of an
/// `emptyDir` in memory.
final class VolumeResizeRules {
  private VolumeResizeRules() {}

  static void checkSizes(ValidatedField volumes, ValidatedField old) {
    List<ValidatedField> now = volumes.items();
    List<ValidatedField> before = old.items();
    for (int i = 0; i < now.size() && now.size() == before.size(); i++) {
      ValidatedField emptyDir = now.get(i).field("emptyDir");
      ValidatedField oldEmptyDir = before.get(i).field("emptyDir");
      if (hasSameName(now.get(i), before.get(i))
          && emptyDir.isPresent()
          && oldEmptyDir.isPresent()
          && !emptyDir.field("medium").is("Memory")
          && !size(emptyDir).equals(size(oldEmptyDir))) {
        emptyDir
            .field("sizeLimit")
            .reportForbidden("sizeLimit is only mutable for memory-backed emptyDir volumes");
      }
    }
  }

  static void checkOnlySizesChanged(ValidatedField volumes, ValidatedField old) {
    List<ValidatedField> now = volumes.items();
    List<ValidatedField> before = old.items();
    if (now.size() != before.size()) {
      volumes.reportForbidden("volumes may not be added or removed on resize");
      return;
    }
    for (int i = 0; i < now.size(); i++) {
      if (!hasSameName(now.get(i), before.get(i))) {
        now.get(i)
            .field("name")
            .reportForbidden("volumes may not be renamed or reordered on resize");
      } else if (!withoutSize(now.get(i)).equals(withoutSize(before.get(i)))) {
        now.get(i)
            .reportForbidden(
                "only sizeLimit of memory-backed emptyDir volumes is mutable on resize");
      }
    }
  }

  private static boolean hasSameName(ValidatedField volume, ValidatedField old) {
    return volume.field("name").is(old.field("name").text());
  }

  private static Optional<BigDecimal> size(ValidatedField emptyDir) {
    return ResourceRules.quantity(emptyDir.field("sizeLimit"))
        .map(size -> size.amount().stripTrailingZeros());
  }

  private static ObjectValue withoutSize(ValidatedField volume) {
    return volume.object().withoutAt("emptyDir", "sizeLimit");
  }
}
