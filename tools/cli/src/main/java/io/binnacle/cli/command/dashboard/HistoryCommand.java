package io.binnacle.cli.command.dashboard;

import io.binnacle.apimachinery.client.ApiPath;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.client.DiscoveredResource;
import io.binnacle.cli.client.Discovery;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TypeAndName;
import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.cli.undelete.DeletionHint;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Prints the retained revisions of an object.
public final class HistoryCommand {
  private static final Parameter OBJECT =
      Parameter.positional("KIND/NAME", "The object, such as deployment/web or po/web-0.");
  private static final Parameter SHOW_SECRETS =
      Parameter.toggle("--show-secrets", "Print the values of a Secret.");

  public static final List<Parameter> PARAMETERS =
      List.of(OBJECT, TypeAndName.NAMESPACE, SHOW_SECRETS, FormatFlag.PARAMETER);

  private static final int NOT_FOUND = 404;

  private HistoryCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Arguments arguments = call.arguments();
    boolean isJson = FormatFlag.isJson(arguments);
    String query = "?binnacleView=history&showSecrets=" + arguments.isTrue(SHOW_SECRETS.name());
    TypeAndName word = TypeAndName.parse(OBJECT.name(), arguments.get(OBJECT.name()));
    try (ApiClient client = call.userClient()) {
      String namespace = TypeAndName.namespace(arguments, client);
      Discovery discovery = Discovery.of(client);
      Optional<DiscoveredResource> resource = discovery.find(word.type());
      if (resource.isEmpty()) {
        List<String> lines = DeletionHint.ofDeletedKind(client, discovery, word, namespace);
        if (isJson) {
          throw new ClientException(String.join(" ", lines));
        }
        lines.forEach(call::print);
        return ExitStatus.CLEAN;
      }
      ObjectKey key = new ObjectKey(resource.get().isNamespaced() ? namespace : "", word.name());
      String path = ApiPath.ofObject(resource.get().address(), key, /* subresource= */ "");
      ApiResponse response = client.get(ApiClient.escapedPath(path) + query);
      if (response.status() == NOT_FOUND) {
        throw DeletionHint.notFound(word, key);
      }
      ObjectValue history = response.object();
      if (history.has("metadata")) {
        throw new ClientException(
            "the server has no history of this object: an aggregated API serves it, or the server"
                + " is not Binnacle");
      }
      if (isJson) {
        FormatFlag.printJson(history, call.out());
      } else {
        HistoryText.lines(
                ApiResponse.bind(history, HistoryText.History.class),
                DeletionHint.command(word, key))
            .forEach(call.out()::println);
      }
      return ExitStatus.CLEAN;
    }
  }
}
