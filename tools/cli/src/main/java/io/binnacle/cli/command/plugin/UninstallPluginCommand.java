package io.binnacle.cli.command.plugin;

import io.binnacle.apimachinery.client.ApiPath;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Confirmation;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.PollInterval;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.clients.http.UrlPath;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.manifests.plugin.PluginRecord;
import io.binnacle.manifests.plugin.PluginRecord.Item;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Deletes the objects of a plugin, in an order that lets its controllers run their finalizers. It
/// can be interrupted and run again.
public final class UninstallPluginCommand {
  private static final Parameter DRY_RUN =
      Parameter.toggle("--dry-run", "Only print what would be deleted.");
  private static final Parameter TIMEOUT =
      Parameter.flag("--timeout", "DURATION", "How long to wait for finalizers.", "5m");

  public static final List<Parameter> PARAMETERS =
      List.of(DescribePluginCommand.NAME, DRY_RUN, Confirmation.YES, TIMEOUT);

  private static final PollInterval POLL_INTERVAL = new PollInterval(Duration.ofMillis(200));

  private final CommandCall call;
  private final ApiClient client;
  private final String plugin;

  /// Each stage is gone before the next begins.
  private enum Stage {
    /// Their custom resources go with them, while everything that the finalizers need exists.
    CRDS,
    OTHERS,
    NAMESPACES,
    PERMISSIONS;

    static Stage of(Item item) {
      if (item.group().equals("rbac.authorization.k8s.io")
          || item.resource().equals("serviceaccounts")) {
        return PERMISSIONS;
      }
      return switch (item.address().qualifiedResource()) {
        case "customresourcedefinitions.apiextensions.k8s.io" -> CRDS;
        case "namespaces" -> NAMESPACES;
        default -> OTHERS;
      };
    }
  }

  private UninstallPluginCommand(CommandCall call, ApiClient client) {
    this.call = call;
    this.client = client;
    this.plugin = call.arguments().get(DescribePluginCommand.NAME.name());
  }

  public static int run(CommandCall call) throws SpiException {
    Duration timeout = call.arguments().duration(TIMEOUT.name(), Duration::isPositive, "5m");
    try (ApiClient client = call.client()) {
      new UninstallPluginCommand(call, client).uninstall(timeout);
      return ExitStatus.CLEAN;
    }
  }

  private void uninstall(Duration timeout) throws SpiException {
    StoredPluginRecord stored = new StoredPluginRecord(client, plugin);
    List<Item> items =
        stored.read().objects().stream().sorted(Comparator.comparing(Stage::of)).toList();
    printPlan(items);
    if (call.arguments().isTrue(DRY_RUN.name())) {
      return;
    }
    if (!call.arguments().isTrue(Confirmation.YES.name())) {
      Confirmation.ask("Delete them?");
    }
    stored.update(PluginRecord::asUninstalled);
    Deadline deadline = Deadline.after(timeout);
    for (Stage stage : Stage.values()) {
      List<Item> batch = items.stream().filter(item -> Stage.of(item) == stage).toList();
      for (Item item : batch) {
        delete(item);
      }
      for (Item item : batch) {
        awaitDeletion(item, deadline);
      }
    }
    if (!stored.update(record -> record.without(items)).objects().isEmpty()) {
      throw CommandErrors.failure(
          "the plugin has added objects in the meantime; run this command again");
    }
    call.print(
        "uninstalled "
            + plugin
            + "; now remove its jar and its configuration from every server, and restart them");
  }

  private void printPlan(List<Item> items) throws SpiException {
    List<String> kept = new ArrayList<>();
    call.print("Objects of the plugin " + plugin + " to delete:");
    for (Item item : items) {
      Optional<ObjectValue> object = find(item);
      if (object.isPresent()) {
        call.print(
            "  "
                + item.id()
                + switch (Stage.of(item)) {
                  case CRDS ->
                      ", with its custom resources (" + count(firstInstance(object.get())) + ")";
                  case NAMESPACES -> ", with everything in it";
                  case OTHERS, PERMISSIONS -> "";
                });
      } else if (client.get(path(item)).succeeded()) {
        kept.add(item.id());
      }
    }
    if (!kept.isEmpty()) {
      call.print("Kept, because they lack the label " + PluginRecord.LABEL + "=" + plugin + ":");
      kept.forEach(id -> call.print("  " + id));
    }
  }

  /// Returns empty also for an object whose label a user has removed in order to keep it.
  private Optional<ObjectValue> find(Item item) throws SpiException {
    ApiResponse response = client.get(path(item));
    return response.status() == 404
        ? Optional.empty()
        : Optional.of(response.object())
            .filter(object -> PluginRecord.ownerOf(object).equals(Optional.of(plugin)));
  }

  /// Returns a list with at most one custom resource of a CRD; empty if they cannot be listed.
  private Optional<ObjectValue> firstInstance(ObjectValue crd) throws SpiException {
    for (ObjectValue version : crd.objects("spec", "versions")) {
      GroupVersionResource resource =
          new GroupVersionResource(
              crd.text("spec", "group").orElse(""),
              version.text("name").orElse(""),
              crd.text("spec", "names", "plural").orElse(""));
      ApiResponse list = client.get(ApiPath.ofCollection(resource, "") + "?limit=1");
      if (list.succeeded()) {
        return Optional.of(list.object());
      }
    }
    return Optional.empty();
  }

  private static String count(Optional<ObjectValue> list) {
    return list.map(
            page ->
                Long.toString(
                    page.objects("items").size()
                        + page.integer("metadata", "remainingItemCount").orElse(0L)))
        .orElse("cannot be counted");
  }

  private void delete(Item item) throws SpiException {
    Optional<ObjectValue> object = find(item);
    if (object.isPresent()) {
      ObjectValue options =
          ObjectValue.of(
                  "preconditions", ObjectValue.of("uid", Value.of(Metadata.uid(object.get()))))
              .with("propagationPolicy", Value.of("Background"));
      ApiResponse response =
          client.send("DELETE", path(item), "application/json", JsonWriter.text(options));
      if (!response.succeeded() && response.status() != 404) {
        throw CommandErrors.failure("cannot delete " + item.id() + ": " + response.message());
      }
    }
  }

  private void awaitDeletion(Item item, Deadline deadline) throws SpiException {
    for (Optional<ObjectValue> object = find(item); object.isPresent(); object = find(item)) {
      if (deadline.passed()) {
        ObjectValue waiting =
            Stage.of(item) == Stage.CRDS
                ? firstInstance(object.get())
                    .flatMap(list -> list.objects("items").stream().findFirst())
                    .orElse(object.get())
                : object.get();
        throw CommandErrors.failure(
            "%s is not deleted yet: %s waits for the finalizers %s. Their controllers must be running, which for the plugin's own needs its jar on every server; then run this command again"
                .formatted(
                    item.id(),
                    Metadata.text(waiting, "namespace").isEmpty()
                        ? Metadata.name(waiting)
                        : Metadata.text(waiting, "namespace") + "/" + Metadata.name(waiting),
                    JsonWriter.text(
                        waiting
                            .at("metadata", "finalizers")
                            .or(() -> waiting.at("spec", "finalizers"))
                            .orElse(ListValue.empty()))));
      }
      POLL_INTERVAL.await();
    }
  }

  private static String path(Item item) throws SpiException {
    return UrlPath.escape(ApiPath.ofObject(item.address(), item.key(), ""));
  }
}
