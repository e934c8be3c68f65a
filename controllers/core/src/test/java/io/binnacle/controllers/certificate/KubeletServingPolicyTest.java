package io.binnacle.controllers.certificate;

import static io.binnacle.controllers.cluster.TestCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.patch.MergePatch;
import io.binnacle.controllers.certificate.crypto.TestRequest;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Service;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeletServingPolicyTest {
  private static final String SUBJECT = "O=system:nodes,CN=system:node:n1";

  private static final String LATER = "2031-01-01T00:00:00Z";

  /// A cluster with the Nodes `n1` and `n2`, in which `n1` reports the given addresses.
  ///
  /// @param services the Services, as YAML
  private record FakeCluster(
      List<String> addresses, String created, List<String> services, Optional<PinnedHosts> pinned)
      implements KubeletServingPolicy.Cluster {
    FakeCluster(List<String> addresses, String created) {
      this(
          addresses,
          created,
          List.of(
              """
          metadata: {name: vault, namespace: shop}
          spec: {externalIPs: [10.0.0.50]}
          status: {loadBalancer: {ingress: [{ip: 10.0.0.51}]}}
          """),
          Optional.empty());
    }

    FakeCluster withPinned(PinnedHosts hosts) {
      return new FakeCluster(addresses, created, services, Optional.of(hosts));
    }

    @Override
    public Optional<Node> node(String name) {
      List<Value> items = new ArrayList<>();
      for (String host : addresses) {
        String type = IpAddress.parse(host).isPresent() ? "InternalIP" : "Hostname";
        items.add(ObjectValue.of("address", Value.of(host)).with("type", Value.of(type)));
      }
      return Optional.of(
              parse("metadata: {name: n1, creationTimestamp: '%s'}".formatted(created))
                  .withAt(new ListValue(items), "status", "addresses"))
          .filter(_ -> name.equals("n1"))
          .map(Node::of);
    }

    @Override
    public List<Service> servicesWith(String host) {
      return services.stream()
          .map(yaml -> Service.of(parse(yaml)))
          .filter(service -> HostNames.ofService(service).contains(host))
          .toList();
    }

    @Override
    public Optional<PinnedHosts> pinnedHosts(String node) {
      return pinned;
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
  @CsvSource({"DNS=n1", "DNS=N1.", "IP=10.0.0.1", "IP=fd00:0::1"})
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
    "DNS=10-244-1-5.team.pod.cluster.local, name of a Pod",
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

    KubeletServingPolicy policy =
        new KubeletServingPolicy(new FakeCluster(List.of("n1"), LATER), settings("{}"));
    assertThat(objection(policy, request).orElseThrow()).contains(why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DNS=login.example.org | {}                                     | not the Node's name
          DNS=n1.example.com    | {}                                     | not the Node's name
          DNS=n1.example.com    | names: ['{node}.Example.com']          |
          DNS=n3.example.com    | names: ['{node}.example.com']          | not the Node's name
          DNS=a.b.pod.example.com | names: ['*.example.com']               |
          DNS=anexample.com     | names: ['*.example.com']               | not the Node's name
          DNS=vault             | {}                                     | Service shop/vault
          DNS=vault             | names: [vault]                         | Service shop/vault
          IP=203.0.113.7        | {}                                     | not in an allowed range
          IP=203.0.113.7        | ranges: [203.0.113.0/24]               |
          IP=10.0.0.1           | {ranges: [10.1.0.0/16], strict: true}  | not in an allowed range
          IP=10.244.1.5         | ranges: [10.244.0.0/16]                | Pod range
          IP=10.0.0.50          | {}                                     | Service shop/vault
          IP=10.0.0.51          | ranges: [10.0.0.0/24]                  | Service shop/vault
          IP=10.0.0.50          | ranges: [10.0.0.50]                    |
          IP=10.96.0.1          | ranges: [10.96.0.1]                    | Service range
          IP=10.0.0.1           | manual: true                           | auto-approve is false
          """)
  void approvesOnlyWhatIsOnTheAllowList(String name, String settings, @Nullable String why)
      throws Exception {
    assertObjection(objection(name, List.of(), settings), why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1 10.0.0.1 10.0.0.9                    | false | n1 10.0.0.1 10.0.0.9
          n1 n1.ec2.internal 203.0.113.7          | false | n1
          n1 n1.ec2.internal 203.0.113.7          | true  | n1 n1.ec2.internal 203.0.113.7
          10.0.0.1 2001:db8::7 203.0.113.7        | true  | 10.0.0.1 2001:db8::7
          10.0.0.50 10.0.0.51                     | true  | 10.0.0.50
          10.0.0.100 10.0.0.2 login.example.org n1 | true | n1
          """)
  void theUpgradePinsWhatANodeWasAllowedToHave(String reported, boolean wasExempt, String pinned) {
    FakeCluster cluster = new FakeCluster(List.of(reported.split(" ")), LATER);

    assertThat(
            new PinMigration(cluster, settings("{}"))
                .hostsOf(cluster.node("n1").orElseThrow(), wasExempt, cluster.serverHosts()))
        .containsExactly(pinned.split(" "));
  }

  @ParameterizedTest
  @CsvSource({"'{}', not in an allowed range", "ranges: [10.0.0.0/24],"})
  void aSecondPrivateAddressMustBeListed(String settings, @Nullable String why) throws Exception {
    assertObjection(objection("IP=10.0.0.9", List.of("10.0.0.1"), settings), why);
  }

  @ParameterizedTest
  @CsvSource({
    "IP=203.0.113.7, '',",
    "IP=10.0.0.2, '',",
    "IP=10.0.0.50, '',",
    "IP=10.0.0.1, '', kube-system/serving-hosts.n1",
    "IP=10.0.0.100, '', server-nodes",
    "IP=203.0.113.7, deleted, belongs to a deleted Node"
  })
  void aNodeWithPinnedHostsGetsThoseWhateverOthersClaim(
      String name, String owner, @Nullable String why) throws Exception {
    PinnedHosts pinned =
        new PinnedHosts(
            "n1",
            Set.of("203.0.113.7", "10.0.0.2", "10.0.0.50", "10.0.0.100"),
            owner.isEmpty() ? List.of() : List.of(owner),
            Instant.MIN);
    FakeCluster cluster =
        new FakeCluster(List.of(name.substring("IP=".length())), LATER).withPinned(pinned);

    assertObjection(
        objection(
            new KubeletServingPolicy(cluster, settings("{}")), request(SUBJECT, List.of(name))),
        why);
  }

  @ParameterizedTest
  @CsvSource({"2030-06-01T00:00:00Z, Service shop/n1", "2031-06-01T00:00:00Z,"})
  void aNameBelongsToTheNodeOrServiceThatHadItFirst(String created, @Nullable String why)
      throws Exception {
    String service =
        "metadata: {name: n1, namespace: shop, creationTimestamp: '%s'}".formatted(created);
    FakeCluster cluster = new FakeCluster(List.of("n1"), LATER, List.of(service), Optional.empty());
    assertObjection(
        objection(
            new KubeletServingPolicy(cluster, settings("{}")), request(SUBJECT, List.of("DNS=n1"))),
        why);
  }

  @ParameterizedTest
  @CsvSource({"names: ['*']", "names: ['a.*.com']", "names: [10.0.0.1]", "ranges: [10.0.0.0/33]"})
  void rejectsAnInvalidAllowList(String yaml) {
    assertThatThrownBy(() -> settings(yaml)).hasMessageStartingWith("allowed-");
  }

  private static void assertObjection(Optional<String> objection, @Nullable String why) {
    if (why == null) {
      assertThat(objection).isEmpty();
    } else {
      assertThat(objection.orElse("approved")).contains(why);
    }
  }

  private static KubeletServingSettings settings(String yaml) {
    ObjectValue given = parse(yaml);
    return new KubeletServingSettings(
        !given.flag("manual"),
        given.texts("names"),
        given.texts("ranges"),
        !given.flag("strict"),
        Optional.of("10.244.0.0/16"),
        given.texts("serverNodes"),
        List.of());
  }

  private static Optional<String> objectionToClaimed(String name, Set<String> serverNodes)
      throws Exception {
    return objection(
        name, List.of(), "{names: ['*.example.com'], serverNodes: %s}".formatted(serverNodes));
  }

  /// Returns the objection to a name that `n1` reports after its `otherAddresses`.
  private static Optional<String> objection(
      String name, List<String> otherAddresses, String settings) throws Exception {
    List<String> addresses = new ArrayList<>(otherAddresses);
    addresses.addAll(List.of("n1", name.substring(name.indexOf('=') + 1)));
    return objection(
        new KubeletServingPolicy(new FakeCluster(addresses, LATER), settings(settings)),
        request(SUBJECT, List.of("DNS=n1", name)));
  }

  private static Optional<String> objection(KubeletServingPolicy policy, ObjectValue request)
      throws Exception {
    return policy.decide(CertificateSigningRequest.of(request))
            instanceof KubeletServingPolicy.Objection(String reason)
        ? Optional.of(reason)
        : Optional.empty();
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
