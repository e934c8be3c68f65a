package io.binnacle.apis.token;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.RandomUuids;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.token.TokenClaims.Binding;
import io.binnacle.kernel.access.AuthenticationContext;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Handles TokenRequests for service accounts (`serviceaccounts/token`). Thread-safe.
public final class TokenRequests {
  private static final String ISSUED_CREDENTIAL =
      "authentication.kubernetes.io/issued-credential-id";

  private static final GroupVersionResource ACCOUNTS = GroupVersionResource.core("serviceaccounts");
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource SECRETS = GroupVersionResource.core("secrets");
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");
  private static final String GROUP = "authentication.k8s.io";
  private static final GroupVersionKind KIND = new GroupVersionKind(GROUP, "v1", "TokenRequest");

  /// The resource in messages about conflicts, where upstream puts the kind.
  private static final GroupVersionResource ERROR_RESOURCE =
      new GroupVersionResource(GROUP, "v1", "TokenRequest");

  /// The default of `spec.expirationSeconds`.
  public static final int DEFAULT_SECONDS = 60 * 60;

  static final long MIN_SECONDS = 10 * 60;
  static final long MAX_SECONDS = 1L << 32;

  /// The expiration that kubelets request for projected tokens of pods. Old clients do not reload
  /// tokens, so projected ones are valid for a year, with the requested expiration in `warnafter`.
  private static final long PROJECTED_SECONDS = 60 * 60 + 7;

  private static final long EXTENDED_SECONDS = 365L * 24 * 60 * 60;

  private final KubernetesFeatures features;
  private final TokenSettings settings;
  private final TokenSigner signer;
  private final ObjectReader objects;
  private final Clock clock;
  private final RandomGenerator random;

  public TokenRequests(
      KubernetesFeatures features,
      TokenSettings settings,
      TokenSigner signer,
      ObjectReader objects,
      Clock clock,
      RandomGenerator random) {
    this.features = features;
    this.settings = settings;
    this.signer = signer;
    this.objects = objects;
    this.clock = clock;
    this.random = random;
  }

  /// Issues a token and returns the TokenRequest with it.
  ///
  /// @param account the service account's namespace and name
  /// @param validatingAdmission gets the complete and valid request; throws to deny it
  /// @param context gets warnings, and the token's ID for the audit log
  /// @throws ApiException when there is no such account, or the request is invalid
  public ObjectValue answer(
      ObjectKey account,
      ObjectValue request,
      Consumer<ObjectValue> validatingAdmission,
      AuthenticationContext context) {
    checkName(account, request);
    ObjectValue serviceAccount = find(ACCOUNTS, account);
    String uid = serviceAccount.text("metadata", "uid").orElse("");
    String requestedUid = request.text("metadata", "uid").orElse("");
    if (!requestedUid.isEmpty() && !requestedUid.equals(uid)) {
      throw ApiErrors.conflict(
          ERROR_RESOURCE,
          account.name(),
          "the UID in the token request ("
              + requestedUid
              + ") does not match the UID of the service account ("
              + uid
              + ")");
    }
    List<String> audiences = request.texts("spec", "audiences");
    if (audiences.isEmpty()) {
      audiences = settings.audiences();
    }
    // A plugin can have removed the default.
    long seconds = request.integer("spec", "expirationSeconds").orElse((long) DEFAULT_SECONDS);
    ObjectValue complete =
        request
            .withAt(Value.of(seconds), "spec", "expirationSeconds")
            .withAt(Value.of(account.name()), "metadata", "name")
            .withAt(Value.of(account.namespace()), "metadata", "namespace")
            .withAt(Value.of(uid), "metadata", "uid")
            .withAt(Value.of(time(clock.instant())), "metadata", "creationTimestamp")
            .withAt(
                new ListValue(audiences.stream().<Value>map(Value::of).toList()),
                "spec",
                "audiences")
            .without("status");
    List<FieldError> errors = new ArrayList<>();
    ValidatedField spec = ValidatedField.root(complete, errors).in(features).field("spec");
    check(spec);
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(KIND, "", errors);
    }
    validatingAdmission.accept(complete);
    // Webhooks can take a while, which must not shorten the life of the token.
    Instant now = clock.instant();
    Binding binding = findBinding(account, spec);
    long maxSeconds =
        Math.min(
            settings.maxSeconds() > 0 ? settings.maxSeconds() : MAX_SECONDS, signer.maxSeconds());
    if (seconds > maxSeconds) {
      context.warn(
          "requested expiration of "
              + seconds
              + " seconds shortened to "
              + maxSeconds
              + " seconds");
      seconds = maxSeconds;
    }
    boolean extended =
        settings.extendsExpiration()
            && binding.pod().isPresent()
            && seconds == PROJECTED_SECONDS
            && settings.audiences().containsAll(audiences);
    String tokenId = RandomUuids.next(random).toString();
    context.annotateAudit(ISSUED_CREDENTIAL, "JTI=" + tokenId);
    String token =
        signer.sign(
            new TokenClaims(
                    serviceAccount,
                    binding,
                    audiences,
                    now,
                    extended ? Math.min(EXTENDED_SECONDS, signer.maxSeconds()) : seconds,
                    extended ? Optional.of(now.plusSeconds(seconds)) : Optional.empty())
                .toValue(settings.issuer(), tokenId));
    return complete
        .withAt(Value.of(seconds), "spec", "expirationSeconds")
        .with(
            "status",
            ObjectValue.builder()
                .put("token", token)
                .put("expirationTimestamp", time(now.plusSeconds(seconds)))
                .build());
  }

  private static String time(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static void checkName(ObjectKey account, ObjectValue request) {
    for (String field : List.of("name", "namespace")) {
      String requested = request.text("metadata", field).orElse("");
      String expected = field.equals("name") ? account.name() : account.namespace();
      if (!requested.isEmpty() && !requested.equals(expected)) {
        throw ApiErrors.invalid(
            KIND,
            account.name(),
            List.of(
                FieldError.invalid(
                    "metadata." + field,
                    FieldError.quote(requested),
                    "must match the service account " + field + " if specified")));
      }
    }
  }

  private static void check(ValidatedField spec) {
    boolean isForWebhook = AttestationRules.isForWebhook(spec);
    if (!isForWebhook && spec.field("attestations").size() > 0) {
      spec.field("attestations")
          .reportInvalid(
              "attestations may only be specified with a webhook bound object reference");
      return;
    }
    ValidatedField expiration = spec.field("expirationSeconds");
    long seconds = expiration.integer().orElseThrow();
    if (seconds < MIN_SECONDS) {
      expiration.reportInvalid("may not specify a duration less than 10 minutes");
    }
    if (seconds > MAX_SECONDS) {
      expiration.reportInvalid("may not specify a duration larger than 2^32 seconds");
    }
    if (isForWebhook) {
      AttestationRules.check(spec);
    }
  }

  private Binding findBinding(ObjectKey account, ValidatedField spec) {
    if (!spec.field("boundObjectRef").isPresent()) {
      return Binding.none();
    }
    ObjectValue ref = spec.field("boundObjectRef").object();
    String version = ref.text("apiVersion").orElse("");
    String kind = ref.text("kind").orElse("");
    String name = ref.text("name").orElse("");
    GroupVersionKind type = GroupVersionKind.of(version, kind);
    ObjectKey namespacedKey = new ObjectKey(account.namespace(), name);
    String coreKind = type.group().isEmpty() ? kind : "";
    Binding binding =
        switch (coreKind) {
          case "Pod" -> podBinding(account, find(PODS, namespacedKey));
          case "Secret" ->
              new Binding(
                  Optional.empty(), Optional.of(find(SECRETS, namespacedKey)), Optional.empty());
          case "Node" ->
              new Binding(
                  Optional.empty(),
                  Optional.empty(),
                  Optional.of(find(NODES, new ObjectKey("", name))));
          default ->
              throw ApiErrors.badRequest(
                  "cannot bind token to object of type "
                      + type.group()
                      + "/"
                      + type.version()
                      + ", Kind="
                      + kind
                      + (AttestationRules.isForWebhook(spec)
                          ? " (feature gate APIServerWebhookAuthenticationToken is disabled)"
                          : ""));
        };
    ObjectValue bound =
        binding.pod().or(binding::secret).or(binding::node).orElse(ObjectValue.empty());
    String referencedUid = ref.text("uid").orElse("");
    if (!referencedUid.isEmpty()
        && !bound.text("metadata", "uid").equals(Optional.of(referencedUid))) {
      throw ApiErrors.conflict(
          new GroupVersionResource(type.group(), type.version(), kind),
          name,
          "the UID in the bound object reference ("
              + referencedUid
              + ") does not match the UID in record. The object might have been deleted and then"
              + " recreated");
    }
    return binding;
  }

  private Binding podBinding(ObjectKey account, ObjectValue pod) {
    if (!pod.text("spec", "serviceAccountName").orElse("").equals(account.name())) {
      throw ApiErrors.badRequest(
          "cannot bind token for serviceaccount "
              + FieldError.quote(account.name())
              + " to pod running with different serviceaccount name.");
    }
    Optional<ObjectValue> node =
        pod.text("spec", "nodeName")
            .filter(name -> !name.isEmpty())
            .map(
                name ->
                    read(NODES, new ObjectKey("", name)).orElseGet(() -> nodeWithNameOnly(name)));
    return new Binding(Optional.of(pod), Optional.empty(), node);
  }

  /// Returns a Node that has only a name, in place of one that no longer exists.
  private static ObjectValue nodeWithNameOnly(String name) {
    return ObjectValue.of("metadata", ObjectValue.of("name", Value.of(name)));
  }

  private ObjectValue find(GroupVersionResource resource, ObjectKey key) {
    if (key.name().isEmpty()) {
      throw ApiErrors.badRequest("Name parameter required.");
    }
    return read(resource, key).orElseThrow(() -> ApiErrors.notFound(resource, key.name()));
  }

  private Optional<ObjectValue> read(GroupVersionResource resource, ObjectKey key) {
    try {
      return objects.get(resource, key);
    } catch (SpiException e) {
      throw ApiException.causeOf(e)
          .orElseGet(() -> ApiErrors.internal(String.valueOf(e.getMessage()), e));
    }
  }
}
