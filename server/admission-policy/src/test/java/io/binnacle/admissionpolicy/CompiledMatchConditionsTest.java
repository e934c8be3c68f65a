package io.binnacle.admissionpolicy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.kernel.admission.AdmissionChain;
import io.binnacle.kernel.admission.AdmissionObjectConverter;
import io.binnacle.kernel.admission.RequestScope;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompiledMatchConditionsTest {
  private static final GroupVersionResource SCALERS =
      new GroupVersionResource("autoscaling", "v2", "horizontalpodautoscalers");

  /// Three of these checks cost more than one expression may.
  private static final String CHECK =
      "authorizer.group('').resource('pods').namespace('ns').check('get').allowed()";

  private final List<AccessRequest> asked = new ArrayList<>();

  private final Authorizer authorizer =
      request -> {
        asked.add(request);
        return request.verb().equals("get") ? new Decision.Allow("may get") : Decision.noOpinion();
      };

  /// Matches the request in version v1, which the client sent in version v2.
  private boolean match(String... expressions) throws SpiException {
    List<Value> conditions = new ArrayList<>();
    for (String expression : expressions) {
      conditions.add(ObjectValue.builder().put("name", "c").put("expression", expression).build());
    }
    return match(
        new CompiledMatchConditions(
            KubernetesRelease.DEFAULT.version(),
            ObjectValue.of("matchConditions", new ListValue(conditions)),
            authorizer));
  }

  private static boolean match(CompiledMatchConditions conditions) throws SpiException {
    AdmissionRequest request =
        new AdmissionRequest(
            Operation.CREATE,
            new GroupVersionKind("autoscaling", "v2", "HorizontalPodAutoscaler"),
            SCALERS,
            "",
            new ObjectKey("ns", "scaler"),
            UserInfo.of("jane", "editors"),
            Optional.of(
                ObjectValue.builder()
                    .put("apiVersion", "autoscaling/v2")
                    .put("kind", "HorizontalPodAutoscaler")
                    .put("metadata", ObjectValue.of("name", Value.of("scaler")))
                    .put("spec", ObjectValue.of("maxReplicas", Value.of(3)))
                    .build()),
            Optional.empty(),
            ObjectValue.builder()
                .put("kind", "CreateOptions")
                .put("apiVersion", "meta.k8s.io/v1")
                .build(),
            false);
    Caller caller = new Caller(conditions);
    new AdmissionChain(
            List.of(new AdmissionChain.OrderedPlugin("caller", 1, caller)),
            new AdmissionObjectConverter(
                BuiltInApis::catalog, (_, _) -> Optional.empty(), (_, _) -> Optional.empty()),
            new Metrics().admission())
        .validate(request, new RequestScope(_ -> {}, (_, _) -> {}, Deadline.usual()));
    return caller.result();
  }

  /// Evaluates the conditions for the converted request, as a plugin that calls webhooks does.
  private static final class Caller implements ValidatingAdmission {
    private final CompiledMatchConditions conditions;
    private boolean matched;
    private Optional<SpiException> failure = Optional.empty();

    Caller(CompiledMatchConditions conditions) {
      this.conditions = conditions;
    }

    @Override
    public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
      return true;
    }

    @Override
    public Verdict validate(AdmissionRequest request) throws SpiException {
      AdmissionContext context = request.context();
      EquivalentResource version1 =
          context.equivalentResources().stream()
              .filter(equivalent -> equivalent.resource().version().equals("v1"))
              .findFirst()
              .orElseThrow();
      AdmissionRequest converted = context.convert(request, version1);
      try {
        matched = conditions.match(converted, context);
      } catch (SpiException e) {
        failure = Optional.of(e);
      }
      return Verdict.allowed();
    }

    boolean result() throws SpiException {
      if (failure.isPresent()) {
        throw failure.get();
      }
      return matched;
    }
  }

  @Test
  void matchesWithoutConditions() throws Exception {
    assertThat(match()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "object.spec.maxReplicas == 3",
        "object.apiVersion == 'autoscaling/v1'",
        "oldObject == null",
        "namespaceObject == null",
        "request.kind.version == 'v1'",
        "request.requestKind.version == 'v2'",
        "request.resource.version == 'v2'",
        "request.requestResource.resource == 'horizontalpodautoscalers'",
        "request.operation == 'CREATE' && request.name == 'scaler' && request.namespace == 'ns'",
        "request.userInfo.username == 'jane' && 'editors' in request.userInfo.groups",
        "!has(request.subResource) && !has(request.userInfo.uid)",
        "request.options.kind == 'CreateOptions' && !request.dryRun",
        "authorizer.requestResource.check('get').reason() == 'may get'",
        "!authorizer.requestResource.check('delete').allowed()",
        "!authorizer.path('/metrics').check('post').allowed()",
        "authorizer.serviceAccount('ns', 'builder').group('').resource('pods')"
            + ".labelSelector('a=b').fieldSelector('c=d').check('get').allowed()",
      })
  void seesTheRequest(String expression) throws Exception {
    assertThat(match(expression)).isTrue();
  }

  @Test
  void conditionThatIsFalseDecidesEvenIfOthersFail() throws Exception {
    assertThat(match("object.spec.none == 1", "true", "false")).isFalse();
  }

  @Test
  void conditionsThatFailAreReportedTogether() {
    assertThatThrownBy(() -> match("true", "object.spec.none == 1"))
        .hasMessage("expression 'object.spec.none == 1' resulted in error: no such key: none");
    assertThatThrownBy(() -> match("object.a", "object.b == 1", "object.a"))
        .hasMessage(
            "[compilation error: must evaluate to bool but got dyn, "
                + "expression 'object.b == 1' resulted in error: no such key: b]");
  }

  @Test
  void expressionMayCheckTwoPermissions() throws Exception {
    assertThat(match(CHECK + " && " + CHECK)).isTrue();
    assertThatThrownBy(() -> match(CHECK + " && " + CHECK + " && " + CHECK))
        .hasMessageEndingWith("operation cancelled: actual cost limit exceeded");
  }

  @Test
  void allConditionsShareABudget() {
    String[] checks = new String[8];
    Arrays.fill(checks, CHECK);
    assertThatThrownBy(() -> match(checks))
        .hasMessage(
            "validation failed due to running out of cost budget, no further validation rules will"
                + " be run");
  }

  @Test
  void samePermissionIsCheckedOnce() throws Exception {
    assertThat(match(CHECK, CHECK + " && " + CHECK)).isTrue();
    assertThat(asked)
        .containsExactly(
            new AccessRequest.ResourceAccess(
                UserInfo.of("jane", "editors"), "get", "", "*", "pods", "", "ns", ""));
  }
}
