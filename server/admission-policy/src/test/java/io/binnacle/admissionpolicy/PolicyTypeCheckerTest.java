package io.binnacle.admissionpolicy;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The expected texts are those of upstream's `TypeChecker`, without the numbers that it adds to
/// the names of types.
class PolicyTypeCheckerTest {
  private static final PolicyTypeChecker CHECKER = new PolicyTypeChecker(BuiltInApis.catalog());

  private static String warnings(String spec) throws Exception {
    List<Value> warnings = CHECKER.warnings((ObjectValue) YamlReader.parse(spec).value());
    return warnings.stream()
        .map(ObjectValue.class::cast)
        .map(item -> item.text("fieldRef").orElse("") + "\n" + item.text("warning").orElse(""))
        .collect(Collectors.joining());
  }

  @Test
  void reportsTypeErrorsInADeployment() throws Exception {
    assertThat(
            warnings(
                """
                matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], resources: [deployments]}]}
                validations:
                - expression: object.replicas > 1
                - expression: object.spec.replicas > 1
                - expression: object.spec.replicas == 'a'
                - expression: object.spec.template.spec.containers.all(c, c.resources.limits['cpu'] == '1')
                - expression: object.spec.template.spec == 1
                - expression: object.spec.template.spec.containers == 1
                - expression: object.metadata.creationTimestamp == 'a'
                - expression: object.spec.strategy.rollingUpdate.maxSurge == 1
                - expression: object.metadata.labels == 1
                - expression: object.spec.template.spec.volumes[0].emptyDir.sizeLimit == '1'
                - {expression: object.spec.replicas > 1, messageExpression: object.none}
                """))
        .isEqualTo(
            """
            spec.validations[0].expression
            apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'replicas'
             | object.replicas > 1
             | ......^
            spec.validations[2].expression
            apps/v1, Kind=Deployment: ERROR: <input>:1:22: found no matching overload for '_==_' applied to '(int, string)'
             | object.spec.replicas == 'a'
             | .....................^
            spec.validations[3].expression
            apps/v1, Kind=Deployment: ERROR: <input>:1:56: undefined field 'limits'
             | object.spec.template.spec.containers.all(c, c.resources.limits['cpu'] == '1')
             | .......................................................^
            spec.validations[4].expression
            apps/v1, Kind=Deployment: ERROR: <input>:1:27: found no matching overload for '_==_' applied to '(Deployment.spec.template.spec, int)'
             | object.spec.template.spec == 1
             | ..........................^
            spec.validations[5].expression
            apps/v1, Kind=Deployment: ERROR: <input>:1:38: found no matching overload for '_==_' applied to '(list(Deployment.spec.template.spec.containers.@idx), int)'
             | object.spec.template.spec.containers == 1
             | .....................................^
            spec.validations[6].expression
            apps/v1, Kind=Deployment: ERROR: <input>:1:35: found no matching overload for '_==_' applied to '(timestamp, string)'
             | object.metadata.creationTimestamp == 'a'
             | ..................................^
            spec.validations[8].expression
            apps/v1, Kind=Deployment: ERROR: <input>:1:24: found no matching overload for '_==_' applied to '(map(string, string), int)'
             | object.metadata.labels == 1
             | .......................^
            spec.validations[9].expression
            apps/v1, Kind=Deployment: ERROR: <input>:1:46: undefined field 'sizeLimit'
             | object.spec.template.spec.volumes[0].emptyDir.sizeLimit == '1'
             | .............................................^
            spec.validations[10].messageExpression
            apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'none'
             | object.none
             | ......^
            """);
  }

  @Test
  void checksEachKindThatARuleNames() throws Exception {
    assertThat(
            warnings(
                """
                matchConstraints:
                  resourceRules:
                  - {apiGroups: [apps, batch], apiVersions: [v1], resources: [deployments, jobs, statefulsets]}
                variables: [{name: x, expression: object.spec.serviceName}]
                validations: [{expression: variables.x + 1 > 2}, {expression: object.none == 1}]
                """))
        .isEqualTo(
            """
            spec.validations[0].expression
            apps/v1, Kind=StatefulSet: ERROR: <input>:1:13: found no matching overload for '_+_' applied to '(string, int)'
             | variables.x + 1 > 2
             | ............^
            spec.validations[1].expression
            apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'none'
             | object.none == 1
             | ......^

            apps/v1, Kind=StatefulSet: ERROR: <input>:1:7: undefined field 'none'
             | object.none == 1
             | ......^

            batch/v1, Kind=Job: ERROR: <input>:1:7: undefined field 'none'
             | object.none == 1
             | ......^
            """);
  }

  @Test
  void knowsTheTypeOfParametersButNotOfTheAuthorizer() throws Exception {
    assertThat(
            warnings(
                """
                paramKind: {apiVersion: v1, kind: ConfigMap}
                matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]}
                validations:
                - expression: authorizer.requestResource.check('get').allowed()
                - expression: object.metadata.creationTimestamp > timestamp('2020-01-01T00:00:00Z')
                - expression: params.data.x == 1
                - expression: params.none == 1
                - expression: object.metadata.managedFields[0].fieldsV1 == 1
                - expression: object.binaryData.a == 'a'
                """))
        .isEqualTo(
            """
            spec.validations[0].expression
            /v1, Kind=ConfigMap: ERROR: <input>:1:11: unexpected failed resolution of 'kubernetes.authorization.Authorizer'
             | authorizer.requestResource.check('get').allowed()
             | ..........^
            spec.validations[2].expression
            /v1, Kind=ConfigMap: ERROR: <input>:1:15: found no matching overload for '_==_' applied to '(string, int)'
             | params.data.x == 1
             | ..............^
            spec.validations[3].expression
            /v1, Kind=ConfigMap: ERROR: <input>:1:7: undefined field 'none'
             | params.none == 1
             | ......^
            spec.validations[4].expression
            /v1, Kind=ConfigMap: ERROR: <input>:1:43: found no matching overload for '_==_' applied to '(ConfigMap.metadata.managedFields.@idx.fieldsV1, int)'
             | object.metadata.managedFields[0].fieldsV1 == 1
             | ..........................................^
            spec.validations[5].expression
            /v1, Kind=ConfigMap: ERROR: <input>:1:21: found no matching overload for '_==_' applied to '(bytes, string)'
             | object.binaryData.a == 'a'
             | ....................^
            """);
  }

  @Test
  void acceptsAllMembersOfParametersOfAnUnknownKind() throws Exception {
    assertThat(
            warnings(
                """
                paramKind: {apiVersion: none.example.com/v1, kind: None}
                matchConstraints:
                  resourceRules:
                  - {apiGroups: [apps], apiVersions: [v1], resources: [controllerrevisions]}
                  - {apiGroups: [rbac.authorization.k8s.io], apiVersions: [v1], resources: [roles]}
                validations: [{expression: object.data.a == 1}, {expression: params.a == 1}]
                """))
        .isEqualTo(
            """
            spec.validations[0].expression
            apps/v1, Kind=ControllerRevision: ERROR: <input>:1:12: undefined field 'a'
             | object.data.a == 1
             | ...........^

            rbac.authorization.k8s.io/v1, Kind=Role: ERROR: <input>:1:7: undefined field 'data'
             | object.data.a == 1
             | ......^
            """);
  }

  @Test
  void checksNoKindsOfWildcards() throws Exception {
    assertThat(
            warnings(
                """
                matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: [v1], resources: [deployments]}]}
                validations: [{expression: object.none}]
                """))
        .isEmpty();
  }
}
