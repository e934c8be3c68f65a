package io.binnacle.controllers.certificate;

import static io.binnacle.controllers.cluster.TestCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.patch.MergePatch;
import io.binnacle.controllers.certificate.crypto.TestRequest;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeletServingPolicyTest {
  private static final String SUBJECT = "O=system:nodes,CN=system:node:n1";

  /// A cluster with the Nodes `n1` and `n2`, in which `n1` reports the given addresses.
  private record FakeCluster(List<String> addresses) implements KubeletServingPolicy.Cluster {
    @Override
    public Optional<ObjectValue> node(String name) {
      List<Value> items =
          addresses.stream().<Value>map(host -> ObjectValue.of("address", Value.of(host))).toList();
      return Optional.of(ObjectValue.empty().withAt(new ListValue(items), "status", "addresses"))
          .filter(_ -> name.equals("n1"));
    }

    @Override
    public List<String> nodesWith(String host) {
      return Set.of("n2", "10.0.0.2").contains(host) ? List.of("n1", "n2") : List.of("n1");
    }

    @Override
    public Set<String> serverHosts() {
      return Set.of("10.0.0.100", "api.example.com", "*.api.example.com");
    }

    @Override
    public List<Cidr> serviceRanges() {
      return Stream.of("10.96.0.0/16", "fd02::/112")
          .map(range -> Cidr.parse(range).orElseThrow())
          .toList();
    }

    @Override
    public boolean hasService(ObjectKey key) {
      return key.equals(new ObjectKey("shop", "web"));
    }
  }

  @ParameterizedTest
  @CsvSource({"DNS=n1", "DNS=N1.example.com", "DNS=n1.shop", "IP=10.0.0.1", "IP=fd00:0::1"})
  void allowsTheAddressesOfTheNode(String name) throws Exception {
    assertThat(objectionToClaimed(name, Set.of())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "DNS=kubernetes, name of a Service",
    "DNS=Kubernetes.Default., name of a Service",
    "DNS=hook.system.svc, name of a Service",
    "DNS=hook.system.svc.cluster.local, name of a Service",
    "DNS=web.shop, name of a Service",
    "DNS=localhost, loopback",
    "DNS=*.example.com, single host",
    "DNS=10.96.0.1, single host",
    "DNS=n2, Node n2",
    "IP=10.0.0.2, Node n2",
    "IP=10.96.0.1, Service range",
    "IP=::ffff:10.96.0.1, Service range",
    "IP=fd02::1, Service range",
    "IP=127.0.1.1, loopback",
    "IP=::1, loopback",
    "IP=0.0.0.0, unspecified",
    "EMAIL=a@example.com, not allowed",
    "URI=spiffe://a, not allowed"
  })
  void rejectsNamesOfOthersEvenIfAServerNodeReportsThem(String name, String why) throws Exception {
    assertThat(objectionToClaimed(name, Set.of("n1")).orElseThrow()).contains(why);
  }

  @ParameterizedTest
  @CsvSource({"IP=10.0.0.100", "DNS=API.example.com.", "DNS=a.api.example.com"})
  void allowsServerAddressesOnlyForServerNodes(String name) throws Exception {
    assertThat(objectionToClaimed(name, Set.of("n2")).orElseThrow()).contains("server-nodes");
    assertThat(objectionToClaimed(name, Set.of("n1"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CN=system:node:n1      | n1 | username: ann            | not a node
          CN=system:node:n1      | n1 | groups: [other]          | not a node
          CN=system:node:n1      | n1 | usages: [client auth]    | usages
          CN=system:node:n1      | n3 | {}                       | not an address
          CN=system:node:n2      | n1 | {}                       | subject
          CN=system:node:n1,OU=a | n1 | {}                       | subject
          CN=system:node:n1,O=a  | n1 | {}                       | organization
          CN=system:node:n3      | n3 | username: system:node:n3 | does not exist
          """)
  void rejectsOtherRequests(String subject, String host, String spec, String why) throws Exception {
    ObjectValue request =
        MergePatch.apply(
            request("O=system:nodes," + subject, List.of("DNS=n1", "DNS=" + host)),
            ObjectValue.of("spec", parse(spec)));

    KubeletServingPolicy policy = new KubeletServingPolicy(new FakeCluster(List.of("n1")), Set.of());
    assertThat(policy.objection(request).orElseThrow()).contains(why);
  }

  private static Optional<String> objectionToClaimed(String name, Set<String> serverNodes)
      throws Exception {
    FakeCluster cluster = new FakeCluster(List.of("n1", name.substring(name.indexOf('=') + 1)));
    return new KubeletServingPolicy(cluster, serverNodes)
        .objection(request(SUBJECT, List.of("DNS=n1", name)));
  }

  private static ObjectValue request(String subject, List<String> names) throws Exception {
    return parse(
        """
        spec:
          username: system:node:n1
          groups: ["system:nodes"]
          usages: [digital signature, server auth]
          request: %s
        """
            .formatted(Base64.getEncoder().encodeToString(TestRequest.of(subject, names))));
  }
}
