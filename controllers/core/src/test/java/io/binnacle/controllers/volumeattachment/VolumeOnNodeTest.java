package io.binnacle.controllers.volumeattachment;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.PersistentVolume;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeOnNodeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          iscsi: {targetPortal: "a:3260", iqn: b, lun: 0} | | iscsi/a:3260:b:0
          fc: {targetWWNs: [a, b], lun: 2} | | fc/[a b]:2
          fc: {wwids: [a]} | | fc/[a]
          awsElasticBlockStore: {volumeID: vol-1} | | csi/ebs.csi.aws.com^vol-1
          awsElasticBlockStore: {volumeID: "aws://zone/vol-1"} | | csi/ebs.csi.aws.com^vol-1
          awsElasticBlockStore: {volumeID: "aws:///vol-1"} | | csi/ebs.csi.aws.com^vol-1
          awsElasticBlockStore: {volumeID: "aws://zone/disk"} | |
          azureDisk: {diskURI: /a, kind: Managed} | | csi/disk.csi.azure.com^/a
          azureDisk: {diskURI: /a, kind: Shared} | |
          azureFile: {secretName: azure-storage-account-a-secret, shareName: s, \
          secretNamespace: ns} | | csi/file.csi.azure.com^#a#s#pv#ns
          cinder: {volumeID: a} | | csi/cinder.csi.openstack.org^a
          gcePersistentDisk: {pdName: d} | | \
          csi/pd.csi.storage.gke.io^projects/UNSPECIFIED/zones/UNSPECIFIED/disks/d
          gcePersistentDisk: {pdName: d} | us-east1-b | \
          csi/pd.csi.storage.gke.io^projects/UNSPECIFIED/zones/us-east1-b/disks/d
          gcePersistentDisk: {pdName: d} | us-east1-b__us-east1-c | \
          csi/pd.csi.storage.gke.io^projects/UNSPECIFIED/regions/us-east1/disks/d
          gcePersistentDisk: {pdName: d} | us-east1-b__us-west1-c |
          portworxVolume: {volumeID: a} | | csi/pxd.portworx.com^a
          vsphereVolume: {volumePath: a.vmdk} | | csi/csi.vsphere.vmware.com^a.vmdk
          nfs: {server: a, path: /} | |
          """)
  void hasTheNameThatTheKubeletExpects(String source, String zone, String name) {
    ObjectValue volume =
        TestCluster.parse(
            "{metadata: {name: pv, labels: {topology.kubernetes.io/zone: '%s'}}, spec: {%s}}"
                .formatted(zone == null ? "" : zone, source));

    assertThat(VolumeOnNode.of(PersistentVolume.of(volume), "node").map(VolumeOnNode::statusName))
        .isEqualTo(Optional.ofNullable(name).map(suffix -> "kubernetes.io/" + suffix));
  }
}
