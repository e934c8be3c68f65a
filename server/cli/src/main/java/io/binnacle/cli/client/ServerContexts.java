package io.binnacle.cli.client;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/// Adds a context for each node to a kubeconfig. Each is a copy of the current context, whose
/// cluster has another `server`; both get `/NODE` after their names. Immutable.
public final class ServerContexts {
  private static final String SEPARATOR = "/";

  private final ObjectValue kubeconfig;
  private final ObjectValue context;
  private final ObjectValue cluster;

  private ServerContexts(ObjectValue kubeconfig, ObjectValue context, ObjectValue cluster) {
    this.kubeconfig = kubeconfig;
    this.context = context;
    this.cluster = cluster;
  }

  /// The text of a kubeconfig with the nodes.
  ///
  /// @param contexts the URL that each of their contexts leads to, by its name
  public record Result(String text, List<Map.Entry<String, String>> contexts) {
    /// Without the text, which has credentials and must not be logged.
    @Override
    public String toString() {
      return "Result" + contexts;
    }
  }

  /// @throws SpiException naming the file, when it has no current context with a cluster
  public static ServerContexts of(Path file) throws SpiException {
    KubeconfigFiles files = KubeconfigFiles.read(file);
    return new ServerContexts(
        files.content(), files.currentContext().content(), files.currentCluster().content());
  }

  /// Replaces the contexts and clusters of an earlier call, and keeps all others.
  ///
  /// @param nodes the URL of each node, by its name
  public Result add(SequencedMap<String, String> nodes) {
    String contextName = withoutNode(kubeconfig.text("current-context").orElse(""), nodes.keySet());
    String clusterName = withoutNode(context.text("cluster").orElse(""), nodes.keySet());
    ObjectValue result = kubeconfig;
    List<Map.Entry<String, String>> added = new ArrayList<>();
    for (Map.Entry<String, String> node : nodes.entrySet()) {
      String suffix = SEPARATOR + node.getKey();
      ObjectValue nodeCluster = cluster.with("server", Value.of(node.getValue()));
      ObjectValue nodeContext = context.with("cluster", Value.of(clusterName + suffix));
      result = put(result, "clusters", "cluster", clusterName + suffix, nodeCluster);
      result = put(result, "contexts", "context", contextName + suffix, nodeContext);
      added.add(Map.entry(contextName + suffix, node.getValue()));
    }
    return new Result(YamlWriter.text(result), List.copyOf(added));
  }

  /// The current context may be that of a node already.
  private static String withoutNode(String name, Set<String> nodes) {
    int separator = name.lastIndexOf(SEPARATOR);
    return separator >= 0 && nodes.contains(name.substring(separator + 1))
        ? name.substring(0, separator)
        : name;
  }

  private static ObjectValue put(
      ObjectValue kubeconfig, String list, String member, String name, ObjectValue content) {
    List<Value> items = new ArrayList<>(kubeconfig.items(list));
    items.removeIf(
        item -> item instanceof ObjectValue entry && entry.text("name").orElse("").equals(name));
    items.add(ObjectValue.builder().put("name", name).put(member, content).build());
    return kubeconfig.with(list, new ListValue(items));
  }
}
