package io.binnacle.cluster.maintenance;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.cluster.keys.EncryptedResources;
import io.binnacle.encryption.Reencryption;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.StorageErrors;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Handles `/binnacle/reencrypt`. A POST writes objects again with the current key for some
/// seconds, and is repeated until the response has `purge`: the number of the request by which all
/// servers remove the earlier values from their files. `/binnacle/reencrypt/NUMBER` tells which
/// have not yet, and which cannot be certain of it. A POST fails unless all servers encrypt with
/// the same keys. Thread-safe.
public final class ReencryptionHandler {
  public static final String PATH = "/binnacle/reencrypt";

  private final Reencryption reencryption;
  private final EncryptionKeyConsistencyCheck keys;
  private final HistoryPurge purge;
  private final EncryptedResources encrypted;

  public ReencryptionHandler(
      Reencryption reencryption,
      EncryptionKeyConsistencyCheck keys,
      HistoryPurge purge,
      EncryptedResources encrypted) {
    this.encrypted = encrypted;
    this.reencryption = reencryption;
    this.keys = keys;
    this.purge = purge;
  }

  /// The response to a POST.
  public record PassResult(long rewritten, Optional<Long> purge) {}

  public PathHandler routes() {
    return new Router(
        Route.post(PATH, _ -> reencrypt()),
        Route.get(PATH + "/<number>", call -> progress(call.parameter("number"))));
  }

  private Response reencrypt() {
    try {
      return runPass();
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    } catch (SpiException e) {
      throw ApiErrors.internal(String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiErrors.internal("interrupted while waiting for the other servers", e);
    }
  }

  private Response runPass() throws SpiException, InterruptedException {
    ObjectValue keysBefore = keys.requireSame();
    Reencryption.Pass pass = reencryption.run();
    // A server may have loaded another configuration during the pass.
    boolean isDone = pass.isComplete() && keys.requireSame().equals(keysBefore);
    if (isDone) {
      encrypted.recordReencryption();
    }
    return JsonResponses.of(
        new PassResult(pass.rewritten(), isDone ? Optional.of(purge.request()) : Optional.empty()));
  }

  private Response progress(String number) throws StorageException {
    if (!number.matches("\\d{1,18}")) {
      throw ApiErrors.badRequest("invalid purge number: " + number);
    }
    return JsonResponses.of(purge.progress(Long.parseLong(number)));
  }
}
