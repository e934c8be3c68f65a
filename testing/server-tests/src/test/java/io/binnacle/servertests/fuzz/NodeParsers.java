package io.binnacle.servertests.fuzz;

import static io.binnacle.servertests.fuzz.Internals.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.PostOnlyClient;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.extender.HttpExtender;
import io.binnacle.controllers.scheduler.framework.Extender;
import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.JsonClient;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.List;

/// The parsers on the paths by which nodes join and extenders select them.
final class NodeParsers {
  private static final ObjectValue OBJECT =
      ObjectValue.empty().withAt(Value.of("a"), "metadata", "name");
  private static final PodInfo POD = PodInfo.of(Pod.of(OBJECT));
  private static final List<NodeInfo> NODES =
      List.of(NodeInfo.of(ParsedNode.of(Node.of(OBJECT)), List.of()));

  private NodeParsers() {}

  static List<Parser> all() throws MalformedException {
    return List.of(
        Parser.ofDocument("bootstrap-token-secret", NodeParsers::bootstrapToken),
        Parser.ofText(
            "node-address", text -> call("controllers.certificate.HostNames.canonical", text)),
        Parser.ofDocument("extender-filter", NodeParsers::filter),
        Parser.ofDocument(
            "extender-prioritize", json -> respondingWith(json).prioritize(POD, NODES)),
        Parser.ofDocument("extender-victims", NodeParsers::victims));
  }

  private static Object bootstrapToken(byte[] json) throws MalformedException {
    if (!(JsonReader.read(json) instanceof ObjectValue object)) {
      return false;
    }
    return BootstrapTokenSecret.of(object)
        .map(
            secret ->
                List.of(
                    secret.expiration(), secret.isJoinToken(), secret.isForSigning(Instant.EPOCH)));
  }

  /// An extender cannot add a node that the scheduler has ruled out.
  private static Object filter(byte[] response) throws SpiException {
    Extender.Filtered filtered = respondingWith(response).filter(POD, NODES);
    assertThat(NODES).containsAll(filtered.nodes());
    return filtered;
  }

  private static Object victims(byte[] json) throws Throwable {
    String extender = "controllers.scheduler.extender.";
    Object field = call(extender + "ResponseField.parse", Bytes.wrap(json));
    return call(extender + "HttpExtender.victimsOn", respondingWith(json), NODES.getFirst(), field);
  }

  private static HttpExtender respondingWith(byte[] response) throws SpiException {
    return new HttpExtender(
        ObjectValue.of("nodeCacheCapable", Value.of(true)),
        _ -> (PostOnlyClient) (_, _, _) -> new JsonClient.Response(200, Bytes.wrap(response)));
  }
}
