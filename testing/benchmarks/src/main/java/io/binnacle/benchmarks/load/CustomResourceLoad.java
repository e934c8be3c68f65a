package io.binnacle.benchmarks.load;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Measures the creation of custom resources of 4 KiB whose schema has 20 CEL rules: ten for the
/// object, and ten for each of its 16 containers.
final class CustomResourceLoad {
  private static final int OBJECT_BYTES = 4 << 10;
  private static final int CONTAINERS = 16;
  private static final String OBJECTS = "/apis/load.example.com/v1/namespaces/default/workloads";

  private static final List<String> OBJECT_RULES =
      List.of(
          "self.minReplicas <= self.replicas",
          "self.replicas <= self.maxReplicas",
          "self.maxReplicas - self.minReplicas < 1000",
          "self.tier != 'gold' || self.replicas >= 2",
          "self.tier in ['gold', 'silver', 'bronze']",
          "size(self.containers) > 0",
          "self.host.endsWith('.example.com')",
          "!self.host.startsWith('.')",
          "has(self.note) && self.note != ''",
          "self.containers.exists(c, c.name == 'container-00')");

  private static final List<String> CONTAINER_RULES =
      List.of(
          "self.name.startsWith('container-')",
          "self.image.contains('/')",
          "!self.image.endsWith(':latest')",
          "self.port > 1024",
          "self.port != 6443",
          "self.protocol == 'TCP' || self.protocol == 'UDP'",
          "self.cpuRequest <= self.cpuLimit",
          "self.cpuLimit <= 64000",
          "size(self.name) < 64",
          "self.policy != 'Always' || self.cpuRequest > 0");

  private CustomResourceLoad() {}

  /// @param cpuMillis the processor time that the clients' server has used so far
  static Samples measure(
      List<ApiClient> clients, DoubleSupplier cpuMillis, ClosedLoop.Timing timing)
      throws InterruptedException {
    DefinitionsBenchmark.createDefinition(clients.getFirst(), definition(), OBJECTS);
    AtomicInteger next = new AtomicInteger();
    return new ClosedLoop(cpuMillis, timing)
        .runClients(
            clients.size(),
            client -> clients.get(client).send("POST", OBJECTS, object(next.getAndIncrement())));
  }

  private static String definition() {
    return """
    {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
    "metadata":{"name":"workloads.load.example.com"},
    "spec":{"group":"load.example.com","scope":"Namespaced",
    "names":{"plural":"workloads","singular":"workload","kind":"Workload"},
    "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{
    "type":"object","properties":{"spec":{"type":"object",
    "required":["replicas","minReplicas","maxReplicas","tier","host","containers"],
    "properties":{"replicas":{"type":"integer"},"minReplicas":{"type":"integer"},
    "maxReplicas":{"type":"integer"},"tier":{"type":"string","maxLength":16},
    "host":{"type":"string","maxLength":253},"note":{"type":"string","maxLength":4096},
    "containers":{"type":"array","maxItems":32,"x-kubernetes-list-type":"map",
    "x-kubernetes-list-map-keys":["name"],"items":{"type":"object",
    "required":["name","image","port","protocol","cpuRequest","cpuLimit","policy"],
    "properties":{"name":{"type":"string","maxLength":64},"image":{"type":"string","maxLength":253},
    "port":{"type":"integer","minimum":1,"maximum":65535},
    "protocol":{"type":"string","enum":["TCP","UDP"]},"cpuRequest":{"type":"integer"},
    "cpuLimit":{"type":"integer"},"policy":{"type":"string","enum":["Always","IfNotPresent"]}},
    "x-kubernetes-validations":[%s]}}},
    "x-kubernetes-validations":[%s]}}}}}]}}
    """
        .formatted(rules(CONTAINER_RULES), rules(OBJECT_RULES));
  }

  private static String rules(List<String> expressions) {
    return expressions.stream()
        .map("{\"rule\":\"%s\"}"::formatted)
        .collect(Collectors.joining(","));
  }

  private static String object(int number) {
    String containers =
        IntStream.range(0, CONTAINERS)
            .mapToObj(
                i ->
                    """
                    {"name":"container-%02d","image":"registry.example.com/team/web:1.%d",\
                    "port":%d,"protocol":"TCP","cpuRequest":100,"cpuLimit":500,"policy":"Always"}\
                    """
                        .formatted(i, i, 8000 + i))
            .collect(Collectors.joining(","));
    String withoutNote =
        """
        {"apiVersion":"load.example.com/v1","kind":"Workload","metadata":{"name":"workload-%07d"},\
        "spec":{"replicas":3,"minReplicas":1,"maxReplicas":9,"tier":"gold",\
        "host":"shop.example.com","containers":[%s],"note":"\
        """
            .formatted(number, containers);
    String end = "\"}}";
    return withoutNote + "n".repeat(OBJECT_BYTES - withoutNote.length() - end.length()) + end;
  }
}
