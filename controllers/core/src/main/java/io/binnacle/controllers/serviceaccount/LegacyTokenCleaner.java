package io.binnacle.controllers.serviceaccount;

import static io.binnacle.controllers.common.ExpectedFailure.CONFLICT;
import static io.binnacle.controllers.common.ExpectedFailure.NOT_FOUND;

import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Secret;
import io.binnacle.views.core.v1.ServiceAccount;
import io.binnacle.views.meta.v1.DeleteOptions;
import io.binnacle.views.meta.v1.ObjectMeta;
import io.binnacle.views.meta.v1.Preconditions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/// Invalidates and later deletes the tokens that older releases of Kubernetes have created for each
/// service account, if they have not been used for a long time. Runs once a day.
public final class LegacyTokenCleaner implements TypedController {

  /// The ConfigMap with the date since which the use of legacy tokens has been recorded.
  private static final ObjectKey TRACKING =
      new ObjectKey("kube-system", "kube-apiserver-legacy-service-account-token-tracking");

  private static final Duration INTERVAL = Duration.ofDays(1);

  private final TypedInformer<Secret> secrets;
  private final TypedInformer<ServiceAccount> accounts;
  private final TypedInformer<Pod> pods;
  private final Clock clock;
  private final Duration period;

  /// The settings, named as kube-controller-manager's flag.
  ///
  /// @param legacyServiceAccountTokenCleanUpPeriod how long a legacy token must be unused before it
  ///   is cleaned up
  public record Settings(@Default("8760h") Duration legacyServiceAccountTokenCleanUpPeriod) {
    public Settings {
      if (!legacyServiceAccountTokenCleanUpPeriod.isPositive()) {
        throw new IllegalArgumentException(
            "legacy-service-account-token-clean-up-period must be positive");
      }
    }
  }

  public LegacyTokenCleaner(Settings settings, PluginContext context) {
    this.secrets = TypedInformer.of(context, Secret.TYPE);
    this.accounts = TypedInformer.of(context, ServiceAccount.TYPE);
    this.pods = TypedInformer.of(context, Pod.TYPE);
    this.clock = context.clock();
    this.period = settings.legacyServiceAccountTokenCleanUpPeriod();
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    queue.add(TRACKING);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of();
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Instant now = clock.instant();
    Optional<Instant> trackedSince =
        client
            .fetch(ConfigMap.TYPE, TRACKING)
            .flatMap(tracking -> tracking.data().find("since"))
            .filter(LegacyTokenUse::isDate)
            .map(
                date -> LocalDate.parse(date).plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant());
    if (trackedSince.filter(since -> !now.isBefore(since.plus(period))).isPresent()) {
      LegacyTokenUse use = new LegacyTokenUse(now, period);
      for (Secret secret : secrets.list()) {
        if (TokenSecret.isToken(secret)) {
          clean(secret, use, client);
        }
      }
    }
    return new Result.Again(INTERVAL);
  }

  private void clean(Secret secret, LegacyTokenUse use, TypedClient client) throws SpiException {
    LegacyTokenUse.Verdict verdict = use.verdictOn(secret);
    if (verdict == LegacyTokenUse.Verdict.KEEP || !isGenerated(secret) || isUsedByPod(secret)) {
      return;
    }

    try {
      if (verdict == LegacyTokenUse.Verdict.DELETE) {
        Preconditions unchanged =
            new Preconditions().withResourceVersion(secret.metadata().resourceVersion());
        client.delete(Secret.TYPE, secret.key(), new DeleteOptions().withPreconditions(unchanged));
      } else {
        Secret change =
            Secret.of(ObjectValue.empty())
                .withMetadata(new ObjectMeta().withUid(secret.uid()))
                .withLabel(LegacyTokenUse.INVALID_SINCE, LegacyTokenUse.date(use.now()));
        client.patch(secret, "", Patch.merge(change.json()));
      }
    } catch (ApiFailure e) {
      if (!NOT_FOUND.matches(e) && !CONFLICT.matches(e)) {
        throw e;
      }
    }
  }

  /// Whether Kubernetes itself has created the token: in this case the service account lists the
  /// Secret.
  private boolean isGenerated(Secret secret) {
    return accounts
        .get(TokenController.accountKey(secret))
        .filter(account -> TokenController.isAccountOf(secret, account))
        .stream()
        .flatMap(account -> account.secrets().stream())
        .anyMatch(reference -> reference.name().equals(secret.name()));
  }

  /// Whether a pod names the Secret anywhere: as a volume, in a variable or otherwise.
  private boolean isUsedByPod(Secret secret) {
    return pods.list(secret.namespace()).stream()
        .anyMatch(pod -> contains(pod.spec().json(), secret.name()));
  }

  private static boolean contains(Value value, String text) {
    return switch (value) {
      case TextValue string -> string.text().equals(text);
      case ListValue list -> list.stream().anyMatch(item -> contains(item, text));
      case ObjectValue object ->
          object.names().stream()
              .flatMap(name -> object.get(name).stream())
              .anyMatch(member -> contains(member, text));
      default -> false;
    };
  }
}
