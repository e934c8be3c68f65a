package io.binnacle.admission.serviceaccount;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedReader;
import io.binnacle.views.core.v1.ServiceAccount;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// Looks up service accounts, and waits for new ones. Thread-safe.
final class ServiceAccountLookup {
  static final String DEFAULT = "default";

  /// The number of attempts to find the account `default`, which a controller creates soon after
  /// the namespace.
  private static final int ATTEMPTS_FOR_DEFAULT = 10;

  /// The number of attempts to find any other account: a new one may not be in the cache yet.
  private static final int ATTEMPTS = 2;

  private final TypedReader objects;
  private final Pause pause;

  ServiceAccountLookup(TypedReader objects, Pause pause) {
    this.objects = objects;
    this.pause = pause;
  }

  /// Waits between two attempts.
  interface Pause {
    void sleep() throws InterruptedException;
  }

  /// Waits for 100 to 200 milliseconds.
  record Sleep(RandomGenerator random) implements Pause {
    @Override
    public void sleep() throws InterruptedException {
      TimeUnit.MILLISECONDS.sleep(100 + random.nextInt(100));
    }
  }

  /// Returns the account; waits a short time for a missing one.
  Optional<ServiceAccount> find(ObjectKey key) throws SpiException {
    Optional<ServiceAccount> found = objects.get(ServiceAccount.TYPE, key);
    int attempts = key.name().equals(DEFAULT) ? ATTEMPTS_FOR_DEFAULT : ATTEMPTS;
    for (int attempt = 1; found.isEmpty() && attempt < attempts; attempt++) {
      try {
        pause.sleep();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new SpiException(
            ErrorKind.UNAVAILABLE,
            "Interrupted",
            "the server stopped while waiting for service account " + key,
            e);
      }
      found = objects.get(ServiceAccount.TYPE, key);
    }
    return found;
  }
}
