package io.binnacle.controllers.scheduler.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.scheduler.devices.DynamicResources;
import io.binnacle.controllers.scheduler.plugins.ImageLocality;
import io.binnacle.controllers.scheduler.plugins.InterPodAffinity;
import io.binnacle.controllers.scheduler.plugins.NodeAffinity;
import io.binnacle.controllers.scheduler.plugins.NodeDeclaredFeatures;
import io.binnacle.controllers.scheduler.plugins.NodeName;
import io.binnacle.controllers.scheduler.plugins.NodePorts;
import io.binnacle.controllers.scheduler.plugins.NodeResourcesBalancedAllocation;
import io.binnacle.controllers.scheduler.plugins.NodeResourcesFit;
import io.binnacle.controllers.scheduler.plugins.NodeUnschedulable;
import io.binnacle.controllers.scheduler.plugins.PodTopologySpread;
import io.binnacle.controllers.scheduler.plugins.TaintToleration;
import io.binnacle.controllers.scheduler.volumes.NodeVolumeLimits;
import io.binnacle.controllers.scheduler.volumes.VolumeBinding;
import io.binnacle.controllers.scheduler.volumes.VolumeRestrictions;
import io.binnacle.controllers.scheduler.volumes.VolumeZone;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PluginNamesTest {
  /// Messages show the name of the class.
  @ParameterizedTest
  @ValueSource(
      classes = {
        DynamicResources.class,
        ImageLocality.class,
        InterPodAffinity.class,
        NodeAffinity.class,
        NodeDeclaredFeatures.class,
        NodeName.class,
        NodePorts.class,
        NodeResourcesBalancedAllocation.class,
        NodeResourcesFit.class,
        NodeUnschedulable.class,
        NodeVolumeLimits.class,
        PodTopologySpread.class,
        TaintToleration.class,
        VolumeBinding.class,
        VolumeRestrictions.class,
        VolumeZone.class
      })
  void aBuiltInPluginsClassHasItsKubernetesName(Class<?> plugin) {
    assertThat(PluginCatalog.defaults()).containsKey(plugin.getSimpleName());
  }
}
