package io.binnacle.cluster.maintenance;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.encryption.Reencryption;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.StorageErrors;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ObjectValue;

/// Handles `/binnacle/reencrypt`. A POST writes objects again with the current key for some
/// seconds, and is repeated until the response has `purge`: the number of the request by which all
/// servers remove the earlier values from their files. `/binnacle/reencrypt/NUMBER` tells which
/// have not yet, and which cannot be certain of it. A POST fails unless all servers encrypt with
/// the same keys. Thread-safe.
public final class ReencryptionHandler {

  private final Reencryption reencryption;
  private final EncryptionKeyConsistencyCheck keys;
  private final HistoryPurge purge;

  public ReencryptionHandler(
      Reencryption reencryption, EncryptionKeyConsistencyCheck keys, HistoryPurge purge) {
    this.reencryption = reencryption;
    this.keys = keys;
    this.purge = purge;
  }

  public PathHandler routes() {
    return new Router(
        Route.post("/binnacle/reencrypt", _ -> reencrypt()),
        Route.get("/binnacle/reencrypt/<number>", call -> progress(call.parameter("number"))));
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
    ObjectValue.Builder response = ObjectValue.builder().put("rewritten", pass.rewritten());
    // A server may have loaded another configuration during the pass.
    if (pass.isComplete() && keys.requireSame().equals(keysBefore)) {
      response.put("purge", purge.request());
    }
    return JsonResponses.of(response.build());
  }

  private Response progress(String number) throws StorageException {
    if (!number.matches("\\d{1,18}")) {
      throw ApiErrors.badRequest("invalid purge number: " + number);
    }
    HistoryPurge.Progress progress = purge.progress(Long.parseLong(number));
    return JsonResponses.of(
        ObjectValue.builder()
            .put("waitingFor", TextLists.of(progress.waitingFor()))
            .put("uncertain", TextLists.of(progress.uncertain()))
            .build());
  }
}
