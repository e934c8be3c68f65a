package io.binnacle.clients.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.clients.http.Dialer;
import io.binnacle.kinds.localprocess.LocalProcesses;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointServiceResolverTest {
  private static final String PORTS = "ports: [{port: 443, name: https}, {port: 80, name: http}]";

  private static final List<String> SERVICES =
      List.of(
          "{metadata: {name: a}, spec: {type: ClusterIP, ipFamilies: [IPv4, IPv6], " + PORTS + "}}",
          "{metadata: {name: empty}, spec: {type: NodePort, " + PORTS + "}}",
          "{metadata: {name: unready}, spec: {type: ClusterIP, " + PORTS + "}}",
          "{metadata: {name: far}, spec: {type: ExternalName, externalName: far.example}}");

  private static final List<String> SLICES =
      List.of(
          slice("a", "IPv6", "{addresses: ['fd00::1']}"),
          slice(
              "a",
              "IPv4",
              "{addresses: [10.0.0.1, 10.9.9.9], conditions: {ready: true}}",
              "{addresses: [10.0.0.2]}",
              "{addresses: [10.0.0.3], conditions: {ready: false}}"),
          slice("unready", "IPv4", "{addresses: [10.0.0.4], conditions: {ready: false}}"),
          slice("other", "IPv4", "{addresses: [10.0.0.5]}"));

  private static String slice(String service, String type, String... endpoints) {
    return "{metadata: {labels: {kubernetes.io/service-name: "
        + service
        + "}}, addressType: "
        + type
        + ", ports: [{name: https, port: 8443}], endpoints: ["
        + String.join(", ", endpoints)
        + "]}";
  }

  private static List<ObjectValue> objects(List<String> texts) {
    return texts.stream().map(EndpointServiceResolverTest::object).toList();
  }

  private static ObjectValue object(String yaml) {
    try {
      return (ObjectValue) YamlReader.parse(yaml).value();
    } catch (Exception e) {
      throw new AssertionError(yaml, e);
    }
  }

  private static final class FakeObjects implements ObjectReader {
    @Override
    public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
      if (resource.resource().equals("nodes")) {
        return Optional.empty();
      }
      assertThat(resource.resource()).isEqualTo("services");
      return objects(SERVICES).stream()
          .filter(service -> service.text("metadata", "name").equals(Optional.of(key.name())))
          .findFirst();
    }

    @Override
    public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
      assertThat(resource.resource() + " in " + namespace).isEqualTo("endpointslices in team");
      return objects(SLICES);
    }

    @Override
    public Following follow(GroupVersionResource resource, Observer observer) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Following followBeforeResponse(GroupVersionResource resource, Observer observer) {
      return follow(resource, observer);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a       | 443  | 10.0.0.1:8443 10.0.0.2:8443",
        "a       | 80   | no endpoints available for service \"a\"",
        "a       | 8443 | no service port 8443 found for service \"a\"",
        "empty   | 443  | no endpoints available for service \"empty\"",
        "unready | 443  | no endpoints available for service \"unready\"",
        "far     | 443  | far.example:443",
        "none    | 443  | service \"none\" not found"
      })
  void aReadyEndpointOfThePrimaryFamilyIsChosen(String name, int port, String expected) {
    EndpointServiceResolver resolver =
        new EndpointServiceResolver(
            new FakeObjects(),
            new LocalProcesses(System::nanoTime),
            new SplittableRandom(1),
            Dialer.DIRECT);
    TreeSet<String> found = new TreeSet<>();
    for (int i = 0; i < 30; i++) {
      try {
        var address = resolver.resolve("team", name, port);
        found.add(address.getHostString() + ":" + address.getPort());
      } catch (WebhookException e) {
        found.add(e.message());
      }
    }
    assertThat(String.join(" ", found)).isEqualTo(expected);
  }
}
