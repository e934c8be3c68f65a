package io.binnacle.admissionpolicy;

import io.binnacle.admissionpolicy.SelectedPolicy.Applicable;
import io.binnacle.admissionpolicy.SelectedPolicy.Misconfigured;
import io.binnacle.admissionpolicy.ValidatingResult.AuditAnnotation;
import io.binnacle.admissionpolicy.ValidatingResult.Denial;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.cel.value.CelValue;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Evaluates ValidatingAdmissionPolicies. Thread-safe.
final class ValidatingPolicies extends PolicyAdmission<ValidatingExpressions>
    implements ValidatingAdmission {
  private static final String FAILURE_ANNOTATION =
      "validation.policy.admission.k8s.io/validation_failure";

  /// How many failed validations the audit annotation lists.
  private final int maxAudited;

  ValidatingPolicies(PolicySettings settings, PluginContext context) {
    super(
        settings,
        context,
        new PolicySource<>(
            "ValidatingAdmissionPolicy",
            "validatingadmissionpolicies",
            "validatingadmissionpolicybindings",
            spec -> ValidatingExpressions.of(context.kubernetesFeatures().version(), spec)));
    this.maxAudited =
        VersionChange.MANY_AUDITED_VALIDATIONS.isIn(context.kubernetesFeatures()) ? 50 : 1;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isSubjectToPolicies(resource);
  }

  @Override
  public Verdict validate(AdmissionRequest admissionRequest) throws SpiException {
    PolicyRequest request = request(admissionRequest, admissionRequest.context());
    Optional<Status> notReady = refusalIfNotReady(request);
    if (notReady.isPresent()) {
      return new Verdict.Denied(notReady.get());
    }
    List<SelectedPolicy<ValidatingExpressions>> selected = select(request);
    return selected.isEmpty() ? Verdict.allowed() : new RequestValidation(request).run(selected);
  }

  /// An administrator could delete the other policies anyway.
  @Override
  public Verdict validateRestored(AdmissionRequest admissionRequest) throws SpiException {
    PolicyRequest request = request(admissionRequest, admissionRequest.context());
    return new RequestValidation(request).run(selectStatic(request));
  }

  /// The validation of one request by all policies that match it. Confined to the thread of the
  /// request.
  private final class RequestValidation {
    private final PolicyRequest request;
    private final Authorizer authorizer = cachingAuthorizer();

    /// The values of audit annotations by key.
    private final Map<String, Set<String>> annotations = new LinkedHashMap<>();

    private final List<Value> audited = new ArrayList<>();
    private final List<Refusal> refusals = new ArrayList<>();

    RequestValidation(PolicyRequest request) {
      this.request = request;
    }

    /// @param message the message for the client
    private record Refusal(String message, String reason) {}

    Verdict run(List<SelectedPolicy<ValidatingExpressions>> selected) throws SpiException {
      for (SelectedPolicy<ValidatingExpressions> candidate : selected) {
        switch (candidate) {
          case Misconfigured<ValidatingExpressions> misconfigured -> {
            if (!misconfigured.policy().ignoresFailures()) {
              refuse(
                  misconfigured.policy(),
                  misconfigured.binding(),
                  misconfigured.message(),
                  "Invalid");
            }
          }
          case Applicable<ValidatingExpressions> applicable -> evaluate(applicable);
        }
      }
      if (!audited.isEmpty()) {
        request
            .context()
            .annotateAudit(FAILURE_ANNOTATION, JsonWriter.text(new ListValue(audited)));
      }
      annotations.forEach(
          (key, values) -> request.context().annotateAudit(key, String.join(", ", values)));
      return refusals.isEmpty()
          ? Verdict.allowed()
          : new Verdict.Denied(status(refusals.getFirst()));
    }

    private void refuse(
        BoundPolicy<?> policy, Optional<PolicyBinding> binding, String message, String reason) {
      String by =
          binding.map(policyBinding -> " with binding '" + policyBinding.name() + "'").orElse("");
      refusals.add(
          new Refusal(
              "ValidatingAdmissionPolicy '"
                  + policy.name()
                  + "'"
                  + by
                  + " denied request: "
                  + message,
              reason));
    }

    private void evaluate(Applicable<ValidatingExpressions> applicable) throws SpiException {
      BoundPolicy<ValidatingExpressions> policy = applicable.policy();
      PolicyBinding binding = applicable.binding();
      AdmissionRequest matched;
      try {
        matched = request.convertTo(applicable.resource());
      } catch (SpiException failure) {
        if (!policy.ignoresFailures()) {
          refuse(
              policy,
              Optional.of(binding),
              "failed to configure binding: failed to convert object version: "
                  + failure.getMessage(),
              "Invalid");
        }
        return;
      }
      CelValue namespace = policy.expressions().shared().namespace(request);
      PolicyMeter meter = PolicyMeter.of(request, applicable);
      ValidatingEvaluation evaluation =
          new ValidatingEvaluation(applicable, request, matched, namespace, authorizer, meter);
      for (Optional<ObjectValue> parameter : applicable.parameters()) {
        ValidatingResult result = evaluation.evaluate(parameter);
        result.denials().forEach(denial -> applyActions(policy, binding, denial, meter));
        for (AuditAnnotation annotation : result.annotations()) {
          annotations
              .computeIfAbsent(policy.name() + "/" + annotation.key(), _ -> new LinkedHashSet<>())
              .add(annotation.value());
        }
        for (Denial failure : result.failures()) {
          refuse(policy, Optional.of(binding), failure.message(), failure.reason());
          meter.recordValidation(failure.message(), "deny", failure.duration());
        }
      }
    }

    /// Carries out the `validationActions` of the binding for a validation that the request does
    /// not meet.
    private void applyActions(
        BoundPolicy<?> policy, PolicyBinding binding, Denial denial, PolicyMeter meter) {
      for (String action : binding.actions()) {
        meter.recordValidation(
            denial.message(), action.toLowerCase(Locale.ROOT), denial.duration());
        switch (action) {
          case "Deny" -> refuse(policy, Optional.of(binding), denial.message(), denial.reason());
          case "Warn" ->
              request
                  .context()
                  .warn(
                      "Validation failed for ValidatingAdmissionPolicy '"
                          + policy.name()
                          + "' with binding '"
                          + binding.name()
                          + "': "
                          + denial.message());
          case "Audit" -> {
            if (audited.size() < maxAudited) {
              audited.add(auditEntry(binding, denial));
            }
          }
          default -> {}
        }
      }
    }

    /// Returns the status for a refusal. As in kube-apiserver, it is that of a forbidden request,
    /// with the code for the reason of the refusal.
    private Status status(Refusal refusal) {
      Status forbidden = request.forbidden(refusal.message());
      int code =
          switch (refusal.reason()) {
            case "Forbidden" -> 403;
            case "Unauthorized" -> 401;
            case "RequestEntityTooLarge" -> 413;
            default -> 422;
          };
      return new Status(
          code,
          refusal.reason(),
          forbidden.message(),
          Optional.of(request.details(List.of(refusal.message()))));
    }
  }

  private static ObjectValue auditEntry(PolicyBinding binding, Denial denial) {
    return ObjectValue.builder()
        .put("message", denial.message())
        .put("policy", binding.policy())
        .put("binding", binding.name())
        .put("expressionIndex", denial.index())
        .put("validationActions", TextLists.of(binding.actions()))
        .build();
  }
}
