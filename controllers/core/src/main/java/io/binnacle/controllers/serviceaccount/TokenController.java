package io.binnacle.controllers.serviceaccount;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Adds a token to each Secret that a user creates for a service account, and deletes the Secret
/// together with the account.
final class TokenController implements Controller {
  static final GroupVersionResource SECRETS = GroupVersionResource.core("secrets");
  private static final GroupVersionResource ACCOUNTS = DefaultAccountController.ACCOUNTS;

  /// The account of a token's Secret, with its namespace.
  private static final Function<ObjectValue, List<String>> ACCOUNT = TokenController::accountOf;

  private final Informer secrets;
  private final Informer accounts;
  private final Informer.Index secretsByAccount;

  /// The metadata of deleted token Secrets, until their accounts no longer list them.
  private final Map<ObjectKey, ObjectValue> deletedTokens = new ConcurrentHashMap<>();

  private volatile Optional<TokenSecret> content = Optional.empty();
  private volatile Optional<ReconcileQueue> queue = Optional.empty();

  /// [#setContent] must be called before the controller runs.
  TokenController(PluginContext context) {
    this.secrets = context.informer(SECRETS);
    this.accounts = context.informer(ACCOUNTS);
    this.secretsByAccount = secrets.index(ACCOUNT);
  }

  /// Sets what Secrets are filled with, and gives those that exist the current authorities.
  void setContent(TokenSecret newContent) {
    content = Optional.of(newContent);
    queue.ifPresent(
        reconcileQueue ->
            secrets.list("").stream()
                .filter(TokenSecret::isToken)
                .forEach(secret -> reconcileQueue.add(ObjectMeta.key(secret))));
  }

  @Override
  public void setQueue(ReconcileQueue newQueue) {
    queue = Optional.of(newQueue);
  }

  private static List<String> accountOf(ObjectValue secret) {
    return TokenSecret.isToken(secret) ? List.of(accountKey(secret).toString()) : List.of();
  }

  private static ObjectKey accountKey(ObjectValue secret) {
    return new ObjectKey(
        ObjectMeta.namespace(secret),
        ObjectMeta.annotation(secret, TokenSecret.ACCOUNT_NAME).orElse(""));
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(SECRETS, this::secretChanged),
        ChangeTrigger.of(
            new Trigger(
                ACCOUNTS,
                account ->
                    secretsByAccount.get(ObjectMeta.key(account).toString()).stream()
                        .map(ObjectMeta::key)
                        .toList())));
  }

  private List<ObjectKey> secretChanged(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    Optional<ObjectValue> token = after.or(() -> before).filter(TokenSecret::isToken);
    if (after.isEmpty()) {
      token.ifPresent(secret -> deletedTokens.put(ObjectMeta.key(secret), secret.without("data")));
    }
    return token.map(ObjectMeta::key).stream().toList();
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> secret = secrets.get(key);
    ObjectValue deleted = deletedTokens.get(key);
    if (deleted != null) {
      if (secret.isEmpty()) {
        removeReference(deleted, client);
      }
      deletedTokens.remove(key, deleted);
    }
    if (secret.filter(TokenSecret::isToken).isPresent()
        && !accountKey(secret.get()).name().isEmpty()) {
      Optional<ObjectValue> account = findAccount(secret.get(), client);
      if (account.isEmpty()) {
        delete(secret.get(), client);
      } else {
        ObjectValue completed = content.orElseThrow().complete(secret.get(), account.get());
        if (!completed.equals(secret.get())) {
          var _ = client.update(SECRETS, "", completed);
        }
      }
    }
    return new Result.Done();
  }

  /// Returns the account that a Secret names; empty if the account was replaced by another with the
  /// same name.
  private Optional<ObjectValue> findAccount(ObjectValue secret, ControllerClient client)
      throws SpiException {
    ObjectKey key = accountKey(secret);
    Optional<ObjectValue> cached =
        accounts.get(key).filter(account -> isAccountOf(secret, account));
    return cached.isPresent()
        ? cached
        : client.fetch(ACCOUNTS, key, "").filter(account -> isAccountOf(secret, account));
  }

  private static boolean isAccountOf(ObjectValue secret, ObjectValue account) {
    String uid = ObjectMeta.annotation(secret, TokenSecret.ACCOUNT_UID).orElse("");
    return uid.isEmpty() || uid.equals(ObjectMeta.uid(account));
  }

  private static void delete(ObjectValue secret, ControllerClient client) throws SpiException {
    ObjectValue sameObject = ObjectValue.of("uid", Value.of(ObjectMeta.uid(secret)));
    try {
      client.delete(SECRETS, ObjectMeta.key(secret), ObjectValue.of("preconditions", sameObject));
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e) && e.kind() != ErrorKind.CONFLICT) {
        throw e;
      }
    }
  }

  /// Removes a deleted Secret from the `secrets` of its account.
  private void removeReference(ObjectValue secret, ControllerClient client) throws SpiException {
    Optional<ObjectValue> account =
        accounts.get(accountKey(secret)).filter(found -> isAccountOf(secret, found));
    List<ObjectValue> references = account.map(found -> found.objects("secrets")).orElse(List.of());
    List<Value> others =
        references.stream()
            .filter(reference -> !reference.hasTextAt(ObjectMeta.name(secret), "name"))
            .<Value>map(reference -> reference)
            .toList();
    // The informer also lacks a Secret that cannot be decrypted; reading that one fails.
    if (others.size() < references.size()
        && client.get(SECRETS, ObjectMeta.key(secret)).isEmpty()) {
      var _ =
          client.update(ACCOUNTS, "", account.orElseThrow().with("secrets", new ListValue(others)));
    }
  }
}
