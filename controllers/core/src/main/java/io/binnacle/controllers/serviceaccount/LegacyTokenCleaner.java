package io.binnacle.controllers.serviceaccount;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.Default;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/// Invalidates and later deletes the tokens that older releases of Kubernetes have created for each
/// service account, if they have not been used for a long time. Runs once a day.
public final class LegacyTokenCleaner implements Controller {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");

  /// The ConfigMap with the date since which the use of legacy tokens has been recorded.
  private static final ObjectKey TRACKING =
      new ObjectKey("kube-system", "kube-apiserver-legacy-service-account-token-tracking");

  private static final Duration INTERVAL = Duration.ofDays(1);

  private final Informer secrets;
  private final Informer accounts;
  private final Informer pods;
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
    this.secrets = context.informer(TokenController.SECRETS);
    this.accounts = context.informer(DefaultAccountController.ACCOUNTS);
    this.pods = context.informer(PODS);
    this.clock = context.clock();
    this.period = settings.legacyServiceAccountTokenCleanUpPeriod();
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    queue.add(TRACKING);
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Instant now = clock.instant();
    Optional<Instant> trackedSince =
        client
            .fetch(CONFIG_MAPS, TRACKING, "")
            .flatMap(tracking -> tracking.text("data", "since"))
            .filter(LegacyTokenUse::isDate)
            .map(
                date -> LocalDate.parse(date).plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant());
    if (trackedSince.filter(since -> !now.isBefore(since.plus(period))).isPresent()) {
      LegacyTokenUse use = new LegacyTokenUse(now, period);
      for (ObjectValue secret : secrets.list("")) {
        if (TokenSecret.isToken(secret)) {
          clean(secret, use, client);
        }
      }
    }
    return new Result.Again(INTERVAL);
  }

  private void clean(ObjectValue secret, LegacyTokenUse use, ControllerClient client)
      throws SpiException {
    LegacyTokenUse.Verdict verdict = use.verdictOn(secret);
    if (verdict == LegacyTokenUse.Verdict.KEEP || !isGenerated(secret) || isUsedByPod(secret)) {
      return;
    }
    ObjectKey key = ObjectMeta.key(secret);
    try {
      if (verdict == LegacyTokenUse.Verdict.DELETE) {
        Value version = secret.at("metadata", "resourceVersion").orElse(Value.of(""));
        client.delete(
            TokenController.SECRETS,
            key,
            ObjectValue.of("preconditions", ObjectValue.of("resourceVersion", version)));
      } else {
        ObjectValue metadata =
            ObjectValue.builder()
                .put("uid", ObjectMeta.uid(secret))
                .put(
                    "labels",
                    ObjectValue.of(
                        LegacyTokenUse.INVALID_SINCE, Value.of(LegacyTokenUse.date(use.now()))))
                .build();
        var _ =
            client.patch(
                TokenController.SECRETS,
                key,
                "",
                Patch.merge(ObjectValue.of("metadata", metadata)));
      }
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e) && e.kind() != ErrorKind.CONFLICT) {
        throw e;
      }
    }
  }

  /// Whether Kubernetes itself has created the token: in this case the service account lists the
  /// Secret.
  private boolean isGenerated(ObjectValue secret) {
    String name = ObjectMeta.annotation(secret, TokenSecret.ACCOUNT_NAME).orElse("");
    String uid = ObjectMeta.annotation(secret, TokenSecret.ACCOUNT_UID).orElse("");
    return accounts
        .get(new ObjectKey(ObjectMeta.namespace(secret), name))
        .filter(account -> uid.isEmpty() || uid.equals(ObjectMeta.uid(account)))
        .stream()
        .flatMap(account -> account.objects("secrets").stream())
        .anyMatch(reference -> reference.hasTextAt(ObjectMeta.name(secret), "name"));
  }

  /// Whether a pod names the Secret anywhere: as a volume, in a variable or otherwise.
  private boolean isUsedByPod(ObjectValue secret) {
    return pods.list(ObjectMeta.namespace(secret)).stream()
        .flatMap(pod -> pod.object("spec").stream())
        .anyMatch(spec -> contains(spec, ObjectMeta.name(secret)));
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
