package io.binnacle.kinds.volume;

import io.binnacle.views.storage.v1.StorageClass;
import java.util.Optional;

/// The annotations that make a StorageClass the default.
public final class StorageClasses {
  private static final String DEFAULT = "storageclass.kubernetes.io/is-default-class";
  private static final String BETA_DEFAULT = "storageclass.beta.kubernetes.io/is-default-class";

  private StorageClasses() {}

  public static boolean isDefault(StorageClass storageClass) {
    Optional<String> yes = Optional.of("true");
    return storageClass.annotation(DEFAULT).equals(yes)
        || storageClass.annotation(BETA_DEFAULT).equals(yes);
  }

  public static StorageClass withoutDefaultMark(StorageClass storageClass) {
    return storageClass.withAnnotation(DEFAULT, "false").withoutAnnotation(BETA_DEFAULT);
  }

  public static StorageClass withDefaultMark(StorageClass storageClass) {
    return storageClass.withAnnotation(DEFAULT, "true");
  }
}
