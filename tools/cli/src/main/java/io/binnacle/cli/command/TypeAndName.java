package io.binnacle.cli.command;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.kernel.plugin.ConfigurationException;
import java.util.ArrayList;
import java.util.List;

/// An object as users name it for kubectl, such as `deploy/web`.
public record TypeAndName(String type, String name) {
  public static final Parameter NAMESPACE =
      Parameter.flag(
              "--namespace",
              "NAME",
              "Namespace of the object. Defaults to that of the kubeconfig's context.")
          .withShortName("-n");

  /// @param parameter the name for an error
  public static TypeAndName parse(String parameter, String word) throws ConfigurationException {
    String[] parts = word.split("/", -1);
    if (parts.length != 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
      throw new ConfigurationException(
          parameter, "specify a kind and a name, such as deployment/web");
    }
    return new TypeAndName(parts[0], parts[1]);
  }

  public static List<TypeAndName> parseAll(String parameter, List<String> words)
      throws ConfigurationException {
    List<TypeAndName> all = new ArrayList<>();
    for (String word : words) {
      all.add(parse(parameter, word));
    }
    return all;
  }

  public static String namespace(Arguments arguments, ApiClient client) {
    String given = arguments.get(NAMESPACE.name());
    return given.isEmpty() ? client.namespace() : given;
  }

  @Override
  public String toString() {
    return type + "/" + name;
  }
}
