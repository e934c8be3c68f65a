package io.binnacle.apis.core.volume;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// The strategy for PersistentVolumeClaims: a new claim is Pending, and `dataSource` and
/// `dataSourceRef` are kept equal.
record PersistentVolumeClaimStrategy(KindTraits traits) implements Strategy {

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    return traits
        .beginGeneration(withMatchingSources(object, ObjectValue.empty()))
        .with("status", ObjectValue.empty());
  }

  /// The default is the phase.
  @Override
  public boolean lacksDefaultWhenCreated(ObjectValue claim) {
    return claim.hasTextAt("Pending", "status", "phase");
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    return traits.raiseGeneration(traits.keepStatus(withMatchingSources(object, old), old), old);
  }

  /// Makes `dataSource` and `dataSourceRef` name the same source. Unless the stored claim has a
  /// source already, drops a source that is not allowed: one in another namespace, or one that is
  /// only in `dataSource` and is neither a claim nor a snapshot.
  private static ObjectValue withMatchingSources(ObjectValue claim, ObjectValue old) {
    ObjectValue spec = claim.object("spec").orElse(ObjectValue.empty());
    ObjectValue kept = spec;
    boolean inOtherNamespace = !spec.text("dataSourceRef", "namespace").orElse("").isEmpty();
    if (inOtherNamespace && old.at("spec", "dataSourceRef").isEmpty()) {
      kept = kept.without("dataSourceRef");
    }
    boolean hadSource =
        old.at("spec", "dataSource").isPresent() || old.at("spec", "dataSourceRef").isPresent();
    if (!hadSource && !kept.has("dataSourceRef") && !isClaimOrSnapshot(spec)) {
      kept = kept.without("dataSource");
    }
    Optional<ObjectValue> source = kept.object("dataSource");
    Optional<ObjectValue> reference = kept.object("dataSourceRef");
    if (source.isPresent() && reference.isEmpty()) {
      kept = kept.with("dataSourceRef", source.get());
    } else if (source.isEmpty()
        && reference.isPresent()
        && reference.get().text("namespace").orElse("").isEmpty()) {
      kept = kept.with("dataSource", reference.get());
    }
    return kept.equals(spec) ? claim : claim.with("spec", kept);
  }

  private static boolean isClaimOrSnapshot(ObjectValue spec) {
    String kind = spec.text("dataSource", "kind").orElse("");
    String group = spec.text("dataSource", "apiGroup").orElse("");
    return (kind.equals("PersistentVolumeClaim") && group.isEmpty())
        || (kind.equals("VolumeSnapshot") && group.equals("snapshot.storage.k8s.io"));
  }
}
