package io.binnacle.cli.command.dashboard;

import io.binnacle.apimachinery.client.ApiPath;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Prints the retained revisions of an object.
public final class HistoryCommand {
  private static final Parameter OBJECT =
      Parameter.positional("KIND/NAME", "The object, such as deployment/web or po/web-0.");
  private static final Parameter NAMESPACE =
      Parameter.flag(
              "--namespace",
              "NAME",
              "Namespace of the object. Defaults to that of the kubeconfig's context.")
          .withShortName("-n");
  private static final Parameter SHOW_SECRETS =
      Parameter.toggle("--show-secrets", "Print the values of a Secret.");

  public static final List<Parameter> PARAMETERS =
      List.of(OBJECT, NAMESPACE, SHOW_SECRETS, FormatFlag.PARAMETER);

  private HistoryCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Arguments arguments = call.arguments();
    boolean isJson = FormatFlag.isJson(arguments);
    String query = "?binnacleView=history&showSecrets=" + arguments.isTrue(SHOW_SECRETS.name());
    String[] object = arguments.get(OBJECT.name()).split("/", -1);
    if (object.length != 2 || object[0].isEmpty() || object[1].isEmpty()) {
      throw new ConfigurationException(
          OBJECT.name(), "specify a kind and a name, such as deployment/web");
    }
    try (ApiClient client = call.userClient()) {
      DiscoveredResource resource = DiscoveredResource.find(client, object[0]);
      String given = arguments.get(NAMESPACE.name());
      String namespace = given.isEmpty() ? client.namespace() : given;
      ObjectKey key = new ObjectKey(resource.isNamespaced() ? namespace : "", object[1]);
      String path = ApiPath.ofObject(resource.address(), key, /* subresource= */ "");
      ObjectValue history = client.get(escaped(path) + query).object();
      if (history.has("metadata")) {
        throw new ClientException(
            "the server has no history of this object: an aggregated API serves it, or the server"
                + " is not Binnacle");
      }
      if (isJson) {
        FormatFlag.printJson(history, call.out());
      } else {
        HistoryText.lines(ApiResponse.bind(history, HistoryText.History.class))
            .forEach(call.out()::println);
      }
      return ExitStatus.CLEAN;
    }
  }

  private static String escaped(String path) {
    return ApiClient.escaped(path).replace("%2F", "/");
  }
}
