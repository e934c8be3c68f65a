package io.binnacle.controllers.serviceaccount;

import static io.binnacle.controllers.common.ExpectedFailure.CONFLICT;
import static io.binnacle.controllers.common.ExpectedFailure.attempt;

import io.binnacle.controllers.common.QueueingController;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ObjectReference;
import io.binnacle.views.core.v1.Secret;
import io.binnacle.views.core.v1.ServiceAccount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Adds a token to each Secret that a user creates for a service account, and deletes the Secret
/// together with the account.
final class TokenController extends QueueingController implements Lifecycle {

  /// The account of a token's Secret, with its namespace.
  private static final Indexer<Secret> ACCOUNT =
      new Indexer<>(Secret.TYPE, TokenController::accountOf);

  private final TypedInformer<Secret> secrets;
  private final TypedInformer<ServiceAccount> accounts;
  private final TypedInformer.Index<Secret> secretsByAccount;

  /// The metadata of deleted token Secrets, until their accounts no longer list them.
  private final Map<ObjectKey, Secret> deletedTokens = new ConcurrentHashMap<>();

  private volatile Optional<TokenSecret> content = Optional.empty();
  private volatile boolean hasStarted;

  /// [#setContent] must be called before the controller runs.
  TokenController(PluginContext context) {
    this.secrets = TypedInformer.of(context, Secret.TYPE);
    this.accounts = TypedInformer.of(context, ServiceAccount.TYPE);
    this.secretsByAccount = secrets.index(ACCOUNT);
  }

  /// The previous leader has handled the earlier deletions, and an account may list such a name
  /// again by now.
  @Override
  public void start() {
    hasStarted = true;
  }

  /// Sets what Secrets are filled with, and gives those that exist the current CA bundle.
  void setContent(TokenSecret newContent) {
    content = Optional.of(newContent);
    if (queue.isConnected()) {
      secrets.list().stream()
          .filter(TokenSecret::isToken)
          .forEach(secret -> queue.add(secret.key()));
    }
  }

  private static List<String> accountOf(Secret secret) {
    return TokenSecret.isToken(secret) ? List.of(accountKey(secret).toString()) : List.of();
  }

  static ObjectKey accountKey(Secret secret) {
    return new ObjectKey(
        secret.namespace(), secret.annotation(TokenSecret.ACCOUNT_NAME).orElse(""));
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(Secret.TYPE, this::secretChanged),
        Triggers.of(
            ServiceAccount.TYPE,
            account ->
                secretsByAccount.get(account.key().toString()).stream().map(Secret::key).toList()));
  }

  private List<ObjectKey> secretChanged(Optional<Secret> before, Optional<Secret> after) {
    Optional<Secret> token = after.or(() -> before).filter(TokenSecret::isToken);
    if (after.isEmpty() && hasStarted) {
      token.ifPresent(secret -> deletedTokens.put(secret.key(), secret.withData(Map.of())));
    }
    return token.map(Secret::key).stream().toList();
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<Secret> secret = secrets.get(key);
    Secret deleted = deletedTokens.get(key);
    if (deleted != null) {
      if (secret.isEmpty()) {
        removeReference(deleted, client);
      }
      deletedTokens.remove(key, deleted);
    }
    if (secret.filter(TokenSecret::isToken).isPresent()
        && !accountKey(secret.get()).name().isEmpty()) {
      Optional<ServiceAccount> account = findAccount(secret.get(), client);
      if (account.isEmpty()) {
        attempt(() -> client.delete(secret.get()), CONFLICT);
      } else {
        Secret completed = content.orElseThrow().complete(secret.get(), account.get());
        if (!completed.equals(secret.get())) {
          client.update(completed);
        }
      }
    }
    return new Result.Done();
  }

  /// Returns the account that a Secret names; empty if the account was replaced by another with the
  /// same name.
  private Optional<ServiceAccount> findAccount(Secret secret, TypedClient client)
      throws SpiException {
    ObjectKey key = accountKey(secret);
    Optional<ServiceAccount> cached =
        accounts.get(key).filter(account -> isAccountOf(secret, account));
    return cached.isPresent()
        ? cached
        : client.fetch(ServiceAccount.TYPE, key).filter(account -> isAccountOf(secret, account));
  }

  static boolean isAccountOf(Secret secret, ServiceAccount account) {
    String uid = secret.annotation(TokenSecret.ACCOUNT_UID).orElse("");
    return uid.isEmpty() || uid.equals(account.uid());
  }

  /// Removes a deleted Secret from the `secrets` of its account.
  private void removeReference(Secret secret, TypedClient client) throws SpiException {
    Optional<ServiceAccount> account =
        accounts.get(accountKey(secret)).filter(found -> isAccountOf(secret, found));
    List<ObjectReference> references =
        account.<List<ObjectReference>>map(ServiceAccount::secrets).orElse(List.of());
    List<ObjectReference> others =
        references.stream().filter(reference -> !reference.name().equals(secret.name())).toList();
    // The informer also lacks a Secret that cannot be decrypted; reading that one fails.
    if (others.size() < references.size() && client.get(Secret.TYPE, secret.key()).isEmpty()) {
      client.update(account.orElseThrow().withSecrets(others));
    }
  }
}
