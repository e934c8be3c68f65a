package io.binnacle.cli.undelete;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.clients.http.StreamedResponse;
import io.binnacle.json.Json;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.undelete.ObjectRef;
import io.binnacle.undelete.ObjectRestorer;
import io.binnacle.undelete.ScanLine;
import io.binnacle.undelete.UndeleteHandler;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Sends the requests of `undelete`, and repeats them while the cluster elects a leader. All may be
/// repeated. Thread-safe.
final class UndeleteClient {
  static final Duration PATIENCE = Duration.ofMinutes(1);
  static final Duration PAUSE = Duration.ofMillis(100);
  private static final int NOT_FOUND = 404;

  private final ApiClient client;

  /// The result of a search.
  record Found(List<ObjectValue> objects, ScanLine.End end) {
    Optional<ObjectValue> find(ObjectRef name) {
      return objects.stream().filter(object -> ObjectRef.of(object).equals(name)).findFirst();
    }
  }

  private interface Attempt {
    ApiResponse send() throws ClientException;
  }

  UndeleteClient(ApiClient client) {
    this.client = client;
  }

  /// Returns the CRDs whose deletion the history has, with only their names and scope.
  List<ObjectValue> deletedCrds() throws ClientException {
    ApiResponse response = retried(() -> client.post(UndeleteHandler.DELETED_CRDS));
    if (response.status() == NOT_FOUND) {
      throw new ClientException(
          "the server cannot undelete objects: it is not Binnacle 0.7 or later");
    }
    return response.as(UndeleteHandler.DeletedCrds.class).items();
  }

  Optional<ScanLine.Deletion> deletionOf(ObjectRef object) throws ClientException {
    return retried(() -> client.post(UndeleteHandler.DELETION, Json.tree(object)))
        .as(ScanLine.End.class)
        .deletion();
  }

  Found searchHistory(ObjectRef target) throws ClientException {
    return search(UndeleteHandler.HISTORY, target);
  }

  Found searchBackup(List<ObjectRef> targets, Optional<String> olderThan) throws ClientException {
    return search(UndeleteHandler.BACKUPS, new UndeleteHandler.BackupSearch(targets, olderThan));
  }

  private Found search(String path, Record request) throws ClientException {
    Deadline deadline = Deadline.after(PATIENCE);
    while (true) {
      StreamedResponse response =
          client.exchange(
              "POST", path, Map.of("Content-Type", "application/json"), Json.write(request));
      try (BufferedReader lines =
          new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
        if (response.status() / 100 == 2) {
          return read(lines);
        }
        ApiResponse failure = new ApiResponse(response.status(), lines.readAllAsString());
        if (!isTransient(failure) || deadline.passed()) {
          throw new ClientException(failure.message());
        }
      } catch (IOException e) {
        if (deadline.passed()) {
          throw new ClientException("the server has broken off its search; see its log", e);
        }
      }
      pause();
    }
  }

  private static Found read(BufferedReader lines) throws IOException, ClientException {
    List<ObjectValue> objects = new ArrayList<>();
    for (String text = lines.readLine(); text != null; text = lines.readLine()) {
      ScanLine line = new ApiResponse(200, text).as(ScanLine.class);
      line.object().ifPresent(objects::add);
      if (line.end().isPresent()) {
        return new Found(objects, line.end().get());
      }
    }
    throw new EOFException();
  }

  Optional<Bytes> decrypt(Entry entry) throws ClientException {
    ObjectValue request =
        Json.tree(new UndeleteHandler.StoredValue(entry.key(), Optional.of(entry.value())));
    return retried(() -> client.post(UndeleteHandler.DECRYPT, request))
        .as(UndeleteHandler.StoredValue.class)
        .value();
  }

  /// Sends the request once: a conversion webhook may be down until other objects are back.
  ApiResponse tryRestore(ObjectValue stored) throws ClientException {
    return client.post(UndeleteHandler.RESTORE, stored);
  }

  /// Returns empty if the server cannot tell now, as when it cannot call a conversion webhook.
  Optional<ObjectRestorer.Result> check(ObjectValue stored) throws ClientException {
    ApiResponse response =
        retried(() -> client.post(UndeleteHandler.RESTORE + "?dryRun=All", stored));
    return needsWebhook(response)
        ? Optional.empty()
        : Optional.of(response.as(ObjectRestorer.Result.class));
  }

  /// @param path not escaped
  Optional<ObjectValue> get(String path) throws ClientException {
    ApiResponse response = retried(() -> client.get(ApiClient.escapedPath(path)));
    return response.status() == NOT_FOUND ? Optional.empty() : Optional.of(response.object());
  }

  List<ObjectValue> list(String path) throws ClientException {
    return get(path).map(list -> list.objects("items")).orElse(List.of());
  }

  /// Sends the request once.
  void tryPatch(String path, ListValue patch) throws ClientException {
    client
        .send("PATCH", ApiClient.escapedPath(path), "application/json-patch+json", patch.toJson())
        .object();
  }

  private static ApiResponse retried(Attempt attempt) throws ClientException {
    Deadline deadline = Deadline.after(PATIENCE);
    while (true) {
      try {
        ApiResponse response = attempt.send();
        if (!isTransient(response) || deadline.passed()) {
          return response;
        }
      } catch (ClientException unreachable) {
        if (deadline.passed()) {
          throw unreachable;
        }
      }
      pause();
    }
  }

  private static boolean isTransient(ApiResponse response) {
    return (response.status() == 429 || response.status() >= 500) && !needsWebhook(response);
  }

  static boolean needsWebhook(ApiResponse response) {
    return !response.succeeded() && response.text().contains("conversion webhook");
  }

  static void pause() throws ClientException {
    try {
      Thread.sleep(PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException("interrupted", e);
    }
  }
}
