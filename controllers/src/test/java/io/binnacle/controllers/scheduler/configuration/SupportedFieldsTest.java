package io.binnacle.controllers.scheduler.configuration;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupportedFieldsTest {

  @Test
  void acceptsWhatHasAnEffect() {
    assertThatCode(
            () ->
                SupportedFields.check(
                    TestCluster.parse(
                        """
                        apiVersion: kubescheduler.config.k8s.io/v1
                        kind: KubeSchedulerConfiguration
                        percentageOfNodesToScore: 100
                        profiles:
                        - schedulerName: packing
                          plugins:
                            multiPoint: {disabled: [{name: "*"}], enabled: [{name: NodePorts}]}
                            reserve: {}
                          pluginConfig:
                          - name: NodeResourcesFit
                            args: {kind: NodeResourcesFitArgs, ignoredResources: [example.com/a]}
                        """)))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {podMaxBackoffSeconds: 5}                                                              | the scheduler does not support the field "podMaxBackoffSeconds" of a KubeSchedulerConfiguration
          {percentageOfNodesToScore: 101}                                                        | percentageOfNodesToScore must be from 0 to 100
          {extenders: [{urlPrefix: a}]}                                                          | the scheduler does not support extenders
          {profiles: [{scheduler: a}]}                                                           | the scheduler does not support the field "scheduler" of a profile
          {profiles: [{plugins: {preScore: {disabled: [{name: NodePorts}]}}}]}                   | the scheduler does not support plugins for the extension point "preScore"
          {profiles: [{plugins: {postFilter: {enabled: [{name: Own}]}}}]}                        | the scheduler has no plugin "Own"
          {profiles: [{plugins: {multiPoint: {disabled: [{name: SchedulingGates}]}}}]}           | the scheduler's plugin "SchedulingGates" cannot be disabled
          {profiles: [{pluginConfig: [{name: VolumeBinding, args: {bindTimeoutSeconds: 5}}]}]}   | the scheduler does not support the field "bindTimeoutSeconds" of the args of VolumeBinding
          {profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: Most}}}]}]} | the scheduler does not support the scoringStrategy "Most"
          {profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: RequestedToCapacityRatio}}}]}]} | the scoringStrategy "RequestedToCapacityRatio" needs a shape
          """)
  void refusesWhatHasNone(String configuration, String message) {
    assertThatThrownBy(() -> SupportedFields.check(TestCluster.parse(configuration)))
        .hasMessage(message);
  }
}
