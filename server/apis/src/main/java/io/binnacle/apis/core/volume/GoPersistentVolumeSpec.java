package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.apis.validation.GoNodeSelector;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Converts the specification of a persistent volume, or its source alone, to the Go struct that
/// kube-apiserver prints when an immutable field changed. [GoStruct] explains the notation of the
/// field lists. Pure.
public final class GoPersistentVolumeSpec {
  private static final String SECRET = "name,namespace";
  private static final String REFERENCE =
      "kind,namespace,name,uid=UID,apiVersion=APIVersion,resourceVersion,fieldPath";
  private static final Map<String, String> FIELDS =
      fieldsBySource(
          "azureDisk",
          "diskName,diskURI=DataDiskURI,cachingMode?,fsType=FSType?,readOnly?,kind?",
          "glusterfs",
          "endpoints=EndpointsName,path,readOnly!,endpointsNamespace?",
          "rbd",
          "monitors=CephMonitors?,image=RBDImage,fsType=FSType,pool=RBDPool,user=RadosUser,"
              + "keyring,secretRef?,readOnly!",
          "quobyte",
          "registry,volume,readOnly!,user,group,tenant",
          "iscsi",
          "targetPortal,iqn=IQN,lun#,iscsiInterface=ISCSIInterface,fsType=FSType,readOnly!,"
              + "portals?,chapAuthDiscovery=DiscoveryCHAPAuth!,chapAuthSession=SessionCHAPAuth!,"
              + "secretRef?,initiatorName?",
          "flexVolume",
          "driver,fsType=FSType,secretRef?,readOnly!,options?",
          "cinder",
          "volumeID,fsType=FSType,readOnly!,secretRef?",
          "cephfs",
          "monitors?,path,user,secretFile,secretRef?,readOnly!",
          "flocker",
          "datasetName,datasetUUID",
          "photonPersistentDisk",
          "pdID=PdID,fsType=FSType",
          "portworxVolume",
          "volumeID,fsType=FSType,readOnly!",
          "scaleIO",
          "gateway,system,secretRef?,sslEnabled=SSLEnabled!,protectionDomain,storagePool,"
              + "storageMode,volumeName,fsType=FSType,readOnly!",
          "storageos",
          "volumeName,volumeNamespace,fsType=FSType,readOnly!,secretRef?",
          "gcePersistentDisk",
          "pdName=PDName,fsType=FSType,partition#,readOnly!",
          "awsElasticBlockStore",
          "volumeID,fsType=FSType,partition#,readOnly!",
          "hostPath",
          "path,type?",
          "nfs",
          "server,path,readOnly!",
          "azureFile",
          "secretName,shareName,readOnly!,secretNamespace?",
          "vsphereVolume",
          "volumePath,fsType=FSType,storagePolicyName,storagePolicyID",
          "fc",
          "targetWWNs=TargetWWNs?,lun?,fsType=FSType,readOnly!,wwids=WWIDs?",
          "local",
          "path,fsType=FSType?",
          "csi",
          "driver,volumeHandle,readOnly!,fsType=FSType,volumeAttributes?,"
              + "controllerPublishSecretRef?,nodeStageSecretRef?,nodePublishSecretRef?,"
              + "controllerExpandSecretRef?,nodeExpandSecretRef?");

  /// The volume sources with their Go names, in Go's order. A source that has moved is listed once
  /// for each [VersionRange].
  private static final List<String> SOURCES =
      List.of(
          "gcePersistentDisk=GCEPersistentDisk",
          "awsElasticBlockStore=AWSElasticBlockStore",
          "hostPath=HostPath",
          "glusterfs=Glusterfs",
          "nfs=NFS",
          "rbd=RBD",
          "quobyte=Quobyte until=1.36",
          "iscsi=ISCSI",
          "flexVolume=FlexVolume until=1.36",
          "cinder=Cinder",
          "cephfs=CephFS",
          "fc=FC",
          "flocker=Flocker",
          "flexVolume=FlexVolume since=1.37",
          "azureFile=AzureFile",
          "vsphereVolume=VsphereVolume",
          "quobyte=Quobyte since=1.37",
          "azureDisk=AzureDisk",
          "photonPersistentDisk=PhotonPersistentDisk",
          "portworxVolume=PortworxVolume",
          "scaleIO=ScaleIO",
          "local=Local",
          "storageos=StorageOS",
          "csi=CSI");

  private GoPersistentVolumeSpec() {}

  /// @param namesAndFields the name of each source, followed by the list of its fields
  private static Map<String, String> fieldsBySource(String... namesAndFields) {
    Map<String, String> fields = new HashMap<>();
    for (int i = 0; i < namesAndFields.length; i += 2) {
      fields.put(namesAndFields[i], namesAndFields[i + 1]);
    }
    return HashTables.copyOf(fields);
  }

  /// Converts the whole specification, in which Go prints the volume source between other fields.
  public static ObjectValue spec(ObjectValue spec, KubernetesVersion version) {
    ObjectValue.Builder struct = ObjectValue.builder();
    struct.put("Capacity", GoStruct.fieldOrNull(spec, "capacity"));
    addSources(spec, version, struct);
    ObjectValue rest =
        GoStruct.of(
            spec,
            "accessModes?,claimRef?,persistentVolumeReclaimPolicy,storageClassName,mountOptions?,"
                + "volumeMode?,nodeAffinity?,volumeAttributesClassName?");
    rest = GoStruct.convertMember(rest, "ClaimRef", r -> GoStruct.of(r, REFERENCE));
    rest = GoStruct.convertMember(rest, "NodeAffinity", GoPersistentVolumeSpec::affinity);
    return struct.putAll(rest).build();
  }

  private static ObjectValue affinity(ObjectValue affinity) {
    return GoStruct.convertMember(
        GoStruct.of(affinity, "required?"),
        "Required",
        r ->
            ObjectValue.of(
                "NodeSelectorTerms",
                GoNodeSelector.terms(GoStruct.fieldOrNull(r, "nodeSelectorTerms"))));
  }

  static ObjectValue volumeSource(ObjectValue spec, KubernetesVersion version) {
    ObjectValue.Builder struct = ObjectValue.builder();
    addSources(spec, version, struct);
    return struct.build();
  }

  private static void addSources(
      ObjectValue spec, KubernetesVersion version, ObjectValue.Builder struct) {
    for (String source : SOURCES) {
      if (VersionRange.includes(source, version)) {
        String[] names = source.split("[= ]", -1);
        struct.put(names[1], goSource(spec, names[0]));
      }
    }
  }

  private static Value goSource(ObjectValue spec, String name) {
    String fields = FIELDS.get(name);
    if (fields == null || spec.object(name).isEmpty()) {
      return GoStruct.fieldOrNull(spec, name);
    }
    ObjectValue struct = GoStruct.of(spec.object(name).orElse(ObjectValue.empty()), fields);
    String reference = name.equals("storageos") ? REFERENCE : SECRET;
    for (String member : struct.names()) {
      if (member.endsWith("SecretRef")
          && !(struct.get(member).orElse(NullValue.NULL) instanceof NullValue)) {
        struct = struct.with(member, GoStruct.structOrNull(struct, member, reference));
      }
    }
    return struct;
  }
}
