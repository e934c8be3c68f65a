package io.binnacle.kernel.access;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.EvaluationException;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.model.UserInfo;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls the authorizers in their order; the first that allows or denies decides, and without a
/// decision the request is forbidden. An authorizer that fails closed fails the request. If another
/// could not read the objects that it needs, the request fails with the store's error unless
/// another one allows it, so that clients try again. Members of `system:masters` may do everything,
/// as with kube-apiserver. Thread-safe.
///
/// It is an [Authorizer] itself, for admission plugins.
public final class AuthorizationChain implements Authorizer {
  private static final Logger LOG = LoggerFactory.getLogger(AuthorizationChain.class);

  private final List<Authorizer> first;
  private final Supplier<List<Authorizer>> configured;
  private final List<Authorizer> last;

  public AuthorizationChain(List<Authorizer> authorizers) {
    this(List.of(), () -> authorizers, List.of());
  }

  /// @param first the server's own authorizers that the configured ones cannot overrule
  /// @param configured returns the currently configured authorizers
  /// @param last the server's own authorizers that decide if the configured ones do not
  public AuthorizationChain(
      List<Authorizer> first, Supplier<List<Authorizer>> configured, List<Authorizer> last) {
    this.first = List.copyOf(first);
    this.configured = configured;
    this.last = List.copyOf(last);
  }

  private List<Authorizer> authorizers() {
    List<Authorizer> all = new ArrayList<>(first);
    all.addAll(configured.get());
    all.addAll(last);
    return all;
  }

  /// @throws ApiException 403 unless the request is allowed; 500 when no authorizer allows it and
  ///   one could not evaluate it
  public void require(AccessRequest request) {
    Decision decision = decide(request);
    if (!(decision instanceof Decision.Allow)) {
      throw forbidden(request, decision.reason());
    }
  }

  /// Why a request is refused, in kube-apiserver's words; empty when it is allowed.
  public Optional<String> refusal(AccessRequest request) {
    Decision decision = decide(request);
    return decision instanceof Decision.Allow
        ? Optional.empty()
        : Optional.of(forbidden(request, decision.reason()).status().message());
  }

  public boolean allows(AccessRequest request) {
    return decide(request) instanceof Decision.Allow;
  }

  /// The decision of the authorizers.
  ///
  /// @throws ApiException when none allows the request and one of them could not evaluate it, or
  ///   could not read from the store
  public Decision decide(AccessRequest request) {
    Evaluation evaluation = evaluate(request);
    if (!evaluation.errors().isEmpty() && !(evaluation.decision() instanceof Decision.Allow)) {
      throw new ApiException(
          Status.failure(500, "InternalError", AggregateError.message(evaluation.errors())));
    }
    return evaluation.decision();
  }

  /// A decision, with the errors of authorizers that could not evaluate the request.
  public record Evaluation(Decision decision, Set<String> errors) {
    private Evaluation(Decision decision) {
      this(decision, Set.of());
    }
  }

  /// The decision of the authorizers with their errors.
  ///
  /// @throws ApiException when none allows the request and one could not read from the store
  public Evaluation evaluate(AccessRequest request) {
    if (request.user().inGroup(UserInfo.MASTERS)) {
      return new Evaluation(new Decision.Allow(""));
    }
    Set<String> errors = new LinkedHashSet<>();
    List<String> reasons = new ArrayList<>();
    Optional<ApiException> readError = Optional.empty();
    for (Authorizer authorizer : authorizers()) {
      try {
        Decision decision = authorizer.authorize(request);
        if (decision instanceof Decision.Deny && readError.isPresent()) {
          // The denial is not final: the earlier authorizer might have allowed the request.
          break;
        }
        if (!(decision instanceof Decision.NoOpinion)) {
          return new Evaluation(decision);
        }
        if (!decision.reason().isEmpty()) {
          reasons.add(decision.reason());
        }
      } catch (EvaluationException e) {
        LOG.atWarn()
            .addKeyValue("reason", e.getMessage())
            .log("an authorizer could not evaluate a request");
        errors.add(String.valueOf(e.getMessage()));
        if (e.isDenial()) {
          if (readError.isPresent()) {
            break;
          }
          return new Evaluation(new Decision.Deny(""), errors);
        }
      } catch (SpiException e) {
        LOG.atLevel(PluginFailures.logLevel(e))
            .addKeyValue("reason", e.getMessage())
            .log("authorizer failed");
        reasons.add(String.valueOf(e.getMessage()));
        readError = readError.or(() -> ApiException.causeOf(e));
        if (authorizer.failsClosed()) {
          errors.add(String.valueOf(e.getMessage()));
          if (readError.isPresent()) {
            break;
          }
          return new Evaluation(new Decision.Deny(""), errors);
        }
      }
    }
    if (readError.isPresent()) {
      throw readError.get();
    }
    return new Evaluation(new Decision.NoOpinion(String.join("\n", reasons)), errors);
  }

  @Override
  public Decision authorize(AccessRequest request) throws SpiException {
    try {
      return decide(request);
    } catch (ApiException e) {
      throw new SpiException(ErrorKind.UNAVAILABLE, "NOT_READY", String.valueOf(e.getMessage()), e);
    }
  }

  /// The rules of a user from all authorizers. For `system:masters` these are only the rules of its
  /// bindings, as in kube-apiserver.
  @Override
  public RuleSet rulesFor(UserInfo user, String namespace) {
    List<RuleSet.ResourceRule> resources = new ArrayList<>();
    List<RuleSet.PathRule> paths = new ArrayList<>();
    Set<String> reasons = new LinkedHashSet<>();
    boolean complete = true;
    for (Authorizer authorizer : authorizers()) {
      try {
        RuleSet rules = authorizer.rulesFor(user, namespace);
        resources.addAll(rules.resourceRules());
        paths.addAll(rules.pathRules());
        complete &= rules.complete();
        if (!rules.reason().isEmpty()) {
          reasons.add(rules.reason());
        }
      } catch (SpiException e) {
        complete = false;
        reasons.add(String.valueOf(e.getMessage()));
      }
    }
    return new RuleSet(resources, paths, complete, AggregateError.message(reasons));
  }

  /// A 403 in kube-apiserver's words.
  public static ApiException forbidden(AccessRequest request, String reason) {
    String user = ApiErrors.escapeHtml("User " + FieldError.quote(request.user().name()));
    String because = reason.isEmpty() ? "" : ": " + reason;
    return switch (request) {
      case AccessRequest.PathAccess path -> {
        String message =
            "forbidden: "
                + user
                + ApiErrors.escapeHtml(
                    " cannot " + path.verb() + " path " + FieldError.quote(path.path()))
                + because;
        yield ApiErrors.withEmptyDetails(403, "Forbidden", message);
      }
      case AccessRequest.ResourceAccess access -> {
        String resource =
            access.subresource().isEmpty()
                ? access.resource()
                : access.resource() + "/" + access.subresource();
        String where =
            access.namespace().isEmpty()
                ? " at the cluster scope"
                : " in the namespace " + FieldError.quote(access.namespace());
        yield ApiErrors.forbidden(
            new GroupVersionResource(access.group(), access.version(), access.resource()),
            access.name(),
            user
                + ApiErrors.escapeHtml(
                    " cannot "
                        + access.verb()
                        + " resource "
                        + FieldError.quote(resource)
                        + " in API group "
                        + FieldError.quote(access.group())
                        + where)
                + because);
      }
    };
  }
}
