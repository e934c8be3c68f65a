package io.binnacle.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.apiextensions.v1.JSONSchemaProps;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.EmptyDirVolumeSource;
import io.binnacle.views.core.v1.Event;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodCondition;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.PodStatus;
import io.binnacle.views.core.v1.Secret;
import io.binnacle.views.core.v1.ServicePort;
import io.binnacle.views.core.v1.Volume;
import io.binnacle.views.meta.v1.OwnerReference;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ViewTest {
  private static ObjectValue at(Value value, String... path) {
    return ObjectValue.empty().withAt(value, path);
  }

  @Test
  void readsMissingFieldsAsZero() {
    PodSpec spec = new Pod().spec();

    assertThat(spec.isPresent()).isFalse();
    assertThat(spec.nodeName()).isEmpty();
    assertThat(spec.hostNetwork()).isFalse();
    assertThat(spec.priority()).isEmpty();
    assertThat(spec.containers()).isEmpty();
    assertThat(spec.affinity().nodeAffinity().toOptional()).isEmpty();
  }

  @Test
  void readsValuesOfAnotherTypeAsMissing() {
    for (Value wrong :
        List.of(NullValue.NULL, ListValue.empty(), Value.of("!"), Value.of(1L << 40))) {
      assertThat(PodSpec.of(at(wrong, "priority")).priority()).isEmpty();
      assertThat(PodSpec.of(at(wrong, "affinity")).affinity().isPresent()).isFalse();
      assertThat(PodSpec.of(at(wrong, "nodeSelector")).nodeSelector()).isEmpty();
      assertThat(PodSpec.of(at(wrong, "hostPID")).hostPID()).isFalse();
      assertThat(PodStatus.of(at(wrong, "startTime")).startTime()).isEmpty();
      assertThat(Secret.of(at(wrong, "data", "key")).data()).containsEntry("key", Bytes.empty());
      assertThat(
              PodSpec.of(at(ListValue.of(wrong), "containers")).containers().getFirst().isPresent())
          .isFalse();
    }
  }

  @Test
  void distinguishesAnUnsetPointerFromZero() {
    PodSpec spec = new PodSpec().withPriority(0);
    Volume volume = new Volume().withEmptyDir(new EmptyDirVolumeSource());

    assertThat(spec.priority()).contains(0);
    assertThat(spec.withPriority(Optional.empty())).isEqualTo(new PodSpec());
    assertThat(volume.emptyDir().isPresent()).isTrue();
    assertThat(volume.withoutEmptyDir()).isEqualTo(new Volume());
    assertThat(volume.withEmptyDir(new Volume().emptyDir())).isEqualTo(new Volume());
  }

  @Test
  void writesZeroValuesAsGoDoes() {
    assertThat(
            new PodSpec().withNodeName("a").withNodeName("").withVolumes(List.of()).json().toJson())
        .isEqualTo("{}");
    assertThat(new ContainerStatus().withRestartCount(0).json().toJson())
        .isEqualTo("{\"restartCount\":0}");
    assertThat(new PodCondition().withLastProbeTime(Optional.empty()).json().toJson())
        .isEqualTo("{\"lastProbeTime\":null}");
    assertThat(new Pod().withSpec(spec -> spec.withNodeName(""))).isEqualTo(new Pod());
  }

  @Test
  void keepsUnknownFieldsAndTheNotationOfQuantities() {
    ObjectValue container =
        at(Value.of("0.5"), "resources", "limits", "cpu").with("future", Value.of(true));
    Pod pod = Pod.of(at(ListValue.of(container), "spec", "containers"));

    Pod changed =
        pod.withSpec(
            spec ->
                spec.withContainers(
                    spec.containers()
                        .map(
                            one ->
                                one.withResources(
                                    resources -> resources.withRequests(resources.limits())))));

    assertThat(changed.json().items("spec", "containers"))
        .containsExactly(container.withAt(Value.of("0.5"), "resources", "requests", "cpu"));
    assertThat(
            changed
                .spec()
                .containers()
                .getFirst()
                .resources()
                .requests()
                .find("cpu")
                .map(Quantity::canonical))
        .contains("500m");
  }

  @Test
  void convertsTimesBytesAndPorts() {
    Instant time = Instant.parse("2026-01-02T03:04:05.120Z");

    assertThat(new PodStatus().withStartTime(time).json().text("startTime"))
        .contains("2026-01-02T03:04:05Z");
    assertThat(new Event().withEventTime(time).json().text("eventTime"))
        .contains("2026-01-02T03:04:05.120000Z");
    assertThat(new Event().withEventTime(time).eventTime()).contains(time);
    Secret secret = new Secret().withData(Map.of("key", Bytes.utf8("hi")));
    assertThat(secret.json().text("data", "key")).contains("aGk=");
    assertThat(secret.data()).isEqualTo(Map.of("key", Bytes.utf8("hi")));
    for (IntOrString port : List.of(IntOrString.of(80), IntOrString.of("80"))) {
      assertThat(new ServicePort().withTargetPort(port).targetPort()).isEqualTo(port);
    }
  }

  @Test
  void scalesPercentages() {
    assertThat(IntOrString.of("25%").scaledUp(10)).isEqualTo(3);
    assertThat(IntOrString.of("25%").scaledDown(10)).isEqualTo(2);
    assertThat(IntOrString.of(7).scaledUp(10)).isEqualTo(7);
    assertThat(IntOrString.of("http").scaledUp(10)).isZero();
    assertThat(IntOrString.of("100%").scaledUp(Integer.MAX_VALUE)).isEqualTo(Integer.MAX_VALUE);
    assertThat(IntOrString.of("9".repeat(27) + "%").scaledUp(2)).isEqualTo(42_949_673);
    assertThat(IntOrString.of("9".repeat(27) + "%").scaledDown(2)).isEqualTo(42_949_672);
    assertThat(IntOrString.of("9".repeat(400) + "%").scaledDown(1000)).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void kindsKnowTheirResourceAndCanOwnObjects() {
    Deployment owner = Deployment.of(at(Value.of("1"), "metadata", "uid"));
    Pod pod =
        new Pod()
            .withMetadata(
                metadata -> metadata.withOwnerReferences(List.of(owner.asControllerRef())));

    assertThat(Deployment.TYPE.resource())
        .isEqualTo(new GroupVersionResource("apps", "v1", "deployments"));
    assertThat(owner.withTypeMeta().apiVersion()).isEqualTo("apps/v1");
    assertThat(pod.controllerRef().map(OwnerReference::kind)).contains("Deployment");
    assertThat(pod.isControlledBy(owner)).isTrue();
    assertThat(pod.withFinalizer("a").withFinalizer("a").metadata().finalizers())
        .containsExactly("a");
    assertThat(pod.withFinalizer("a").withoutFinalizer("a")).isEqualTo(pod);
  }

  @Test
  void theExampleOfThePluginReferenceWorks() {
    ObjectValue json =
        new Pod().withSpec(new PodSpec().withContainers(List.of(new Container()))).json();

    Pod pod = Pod.of(json);
    boolean isScheduled = !pod.spec().nodeName().isEmpty();
    List<Container> containers = pod.spec().containers().map(c -> c.withImagePullPolicy("Always"));
    ObjectValue changed =
        pod.withLabel("team", "web").withSpec(spec -> spec.withContainers(containers)).json();

    assertThat(isScheduled).isFalse();
    assertThat(changed.toJson())
        .isEqualTo(
            """
            {"apiVersion":"v1","kind":"Pod","spec":{"containers":[{"imagePullPolicy":"Always"}]},\
            "metadata":{"labels":{"team":"web"}}}\
            """);
  }

  @Test
  void readsOnlyTheObjectsOfAListThatAreUsed() {
    List<Integer> read = new ArrayList<>();
    List<Pod> pods =
        Pod.TYPE.views(
            new AbstractList<>() {
              @Override
              public ObjectValue get(int index) {
                read.add(index);
                return ObjectValue.empty();
              }

              @Override
              public int size() {
                return 1_000;
              }
            });

    assertThat(pods.size()).isEqualTo(1_000);
    assertThat(pods.stream().findFirst()).isPresent();
    assertThat(read).containsExactly(0);
  }

  @Test
  void readsBytesWhoseBase64HasLineBreaks() {
    Secret secret = Secret.of(at(Value.of("dG9r\r\nZW4="), "data", "token"));

    assertThat(secret.data()).containsEntry("token", Bytes.utf8("token"));
  }

  @Test
  void keepsNullInAListOfArbitraryJson() {
    JSONSchemaProps schema = JSONSchemaProps.of(at(ListValue.of(NullValue.NULL), "enum"));

    assertThat(schema.withEnumValue(List.copyOf(schema.enumValue()))).isEqualTo(schema);
  }
}
