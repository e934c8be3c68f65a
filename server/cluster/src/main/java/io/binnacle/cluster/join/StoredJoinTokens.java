package io.binnacle.cluster.join;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The join tokens of store-only servers, which have no Secrets: keys of the store that etcd's
/// clients cannot reach. Handles the path at which administrators add a token. Thread-safe.
public final class StoredJoinTokens implements JoinTokenStore {
  /// Takes what [JoinToken#toSecret] returns, by POST.
  public static final String PATH = "/binnacle/join-tokens";

  /// How the keys of the tokens begin.
  public static final String PREFIX = "/binnacle/join-tokens/";

  private static final Pattern ID = Pattern.compile("[a-z0-9]{6}");
  private static final String REVISION = "revision";

  private final Store store;
  private final JoinTokenSecrets secrets;

  public StoredJoinTokens(Store store, Clock clock) {
    this.store = store;
    this.secrets = new JoinTokenSecrets(clock);
  }

  @Override
  public Optional<ObjectValue> find(JoinToken token) throws StorageException {
    return store
        .read(key(token.id()), ReadOptions.latest())
        .entry()
        .map(entry -> secret(entry).with(REVISION, Value.of(Long.toString(entry.modRevision()))));
  }

  @Override
  public boolean replace(ObjectValue secret) throws StorageException {
    Commit commit =
        Commit.replace(
            key(JoinTokenSecrets.value(secret, JoinToken.ID)),
            Long.parseLong(secret.text(REVISION).orElseThrow()),
            Bytes.wrap(JsonWriter.write(secret.without(REVISION))));
    return store.commit(commit) instanceof CommitResult.Committed;
  }

  public PathHandler routes() {
    return new Router(Route.post(PATH, call -> add(call.request())));
  }

  private Response add(RawRequest request) throws StorageException {
    ObjectValue secret = readSecret(request.body().read());
    String id = JoinTokenSecrets.value(secret, JoinToken.ID);
    if (!ID.matcher(id).matches()) {
      throw ApiErrors.badRequest("the body must be the Secret of a join token");
    }
    byte[] stored = JsonWriter.write(secret);
    deleteExpired();
    if (store.commit(Commit.create(key(id), Bytes.wrap(stored))) instanceof CommitResult.Conflict) {
      throw new ApiException(
          Status.failure(409, "AlreadyExists", "there is already a token " + id));
    }
    return new Response.Content(201, "application/json", stored);
  }

  /// Returns the Secret in a body as the API would store it, with `data` for its `stringData`.
  private static ObjectValue readSecret(byte[] body) {
    ObjectValue sent;
    try {
      sent = JsonReader.read(body) instanceof ObjectValue object ? object : ObjectValue.empty();
    } catch (MalformedException e) {
      throw ApiErrors.badRequest("the body is not JSON: " + e.getMessage());
    }
    ObjectValue.Builder data = ObjectValue.builder();
    for (String name :
        List.of(JoinToken.ID, JoinToken.HASH, JoinToken.EXPIRATION, JoinToken.USAGE)) {
      data.put(name, JoinTokenSecrets.encodeBase64(sent.text("stringData", name).orElse("")));
    }
    return ObjectValue.builder().put("type", JoinToken.TYPE).put("data", data.build()).build();
  }

  /// Runs only when a token is added, so that an idle store keeps its revision.
  private void deleteExpired() throws StorageException {
    for (Entry entry :
        store.list(KeyRange.prefix(Bytes.utf8(PREFIX)), ListOptions.latest()).entries()) {
      if (secrets.hasExpired(secret(entry))) {
        store.commit(Commit.delete(entry.key(), entry.modRevision()));
      }
    }
  }

  private static Bytes key(String id) {
    return Bytes.utf8(PREFIX + id);
  }

  private static ObjectValue secret(Entry entry) {
    return JsonReader.readStored(entry.value().unsafeArray());
  }
}
