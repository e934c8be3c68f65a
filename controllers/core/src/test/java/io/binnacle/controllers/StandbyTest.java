package io.binnacle.controllers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.endpoints.EndpointsController;
import io.binnacle.controllers.nodeipam.NodeIpamController;
import io.binnacle.controllers.nodeipam.NodeIpamSettings;
import io.binnacle.controllers.nodettl.NodeTtlController;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// On a follower, triggers see changes that the leader has handled long before the failover.
class StandbyTest {
  private final Map<GroupVersionResource, Map<ObjectKey, ObjectValue>> objects = new HashMap<>();
  private final Set<ObjectKey> queued = new LinkedHashSet<>();
  private final List<String> writes = new ArrayList<>();
  private final PluginContext context =
      (PluginContext)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {PluginContext.class},
              (_, method, arguments) ->
                  switch (method.getName()) {
                    case "clock" -> Clock.systemUTC();
                    case "memory" -> MemoryAccounting.NONE;
                    case "informer" ->
                        new MapInformer(objectsOf((GroupVersionResource) arguments[0]));
                    default -> throw new UnsupportedOperationException(method.getName());
                  });

  @ParameterizedTest
  @CsvSource({"endpoint-controller,1", "somebody,0"})
  void anOldDeletionOfAServiceDeletesOnlyTheControllersEndpoints(String manager, int deletions)
      throws Exception {
    Controller controller =
        new EndpointsController(new EndpointsController.Settings(Duration.ZERO), context);
    put(controller, "services", "metadata: {name: a}");
    report(controller, "services", "a", Optional.empty());
    put(
        controller,
        "endpoints",
        "metadata: {name: a, labels: {endpoints.kubernetes.io/managed-by: %s}}".formatted(manager));

    takeOver(controller);

    assertThat(writes).hasSize(deletions);
  }

  @Test
  void aHeartbeatDoesNotResetTheTtlBeforeTheNodesAreCounted() throws Exception {
    Controller controller = new NodeTtlController(context);
    String node = "metadata: {name: a, annotations: {node.alpha.kubernetes.io/ttl: '15'}}";
    put(controller, "nodes", node);
    put(controller, "nodes", node + "\nstatus: {}");

    takeOver(controller);

    assertThat(writes).isEmpty();
  }

  @Test
  void aDeletionThatIsReportedLateDoesNotFreeThePodCidrOfAnotherNode() throws Exception {
    var settings =
        new NodeIpamSettings(
            true, "10.0.0.0/23", "", Optional.of(24), Optional.empty(), Optional.empty());
    Controller controller = new NodeIpamController(settings, context);
    put(controller, "nodes", "{metadata: {name: a}, spec: {podCIDRs: [10.0.0.0/24]}}");
    put(controller, "nodes", "{metadata: {name: b}, spec: {podCIDRs: [10.0.0.0/24]}}");
    report(controller, "nodes", "a", Optional.empty());
    put(controller, "nodes", "metadata: {name: c}");

    takeOver(controller);

    assertThat(writes).singleElement().asString().contains("10.0.1.0/24");
  }

  private Map<ObjectKey, ObjectValue> objectsOf(GroupVersionResource resource) {
    return objects.computeIfAbsent(resource, _ -> new HashMap<>());
  }

  private void put(Controller controller, String resource, String yaml) {
    ObjectValue object = TestCluster.parse(yaml);
    report(
        controller, resource, object.text("metadata", "name").orElseThrow(), Optional.of(object));
  }

  private void report(
      Controller controller, String resource, String name, Optional<ObjectValue> after) {
    GroupVersionResource address = GroupVersionResource.core(resource);
    ObjectKey key = new ObjectKey("", name);
    Optional<ObjectValue> before = Optional.ofNullable(objectsOf(address).remove(key));
    after.ifPresent(object -> objectsOf(address).put(key, object));
    controller.triggers().stream()
        .filter(trigger -> trigger.resource().equals(address))
        .forEach(trigger -> queued.addAll(trigger.keys().of(before, after)));
  }

  private void takeOver(Controller controller) throws Exception {
    var client =
        new LoopbackClient(
            new CachedObjectReader(BuiltInApis::catalog, ServerTime.system()),
            request -> {
              writes.add(new String(request.body().read(), UTF_8));
              return new Response.Content(200, "application/json", "{}".getBytes(UTF_8));
            });
    for (ObjectKey key : queued) {
      controller.reconcile(key, client);
    }
  }

  private record MapInformer(Map<ObjectKey, ObjectValue> objects) implements Informer {
    @Override
    public boolean hasSynced() {
      return true;
    }

    @Override
    public Optional<ObjectValue> get(ObjectKey key) {
      return Optional.ofNullable(objects.get(key));
    }

    @Override
    public List<ObjectValue> list(String namespace) {
      return List.copyOf(objects.values());
    }

    @Override
    public Informer.Index index(Function<ObjectValue, ? extends Collection<String>> values) {
      return value -> list("").stream().filter(each -> values.apply(each).contains(value)).toList();
    }
  }
}
