package io.binnacle.server.bootstrap;

import io.binnacle.apis.bootstrap.ObjectReconciler;
import io.binnacle.controllermanager.EnabledController;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllermanager.fence.WriteFence;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.manifests.plugin.PluginObjects;
import io.binnacle.server.extension.AuthorizedReader;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.server.runtime.LoopbackApi;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.threads.WorkPriority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Creates the instances of controllers, each with its identity and its objects. Thread-safe.
final class ControllerCreator {
  private static final String SERVICE_ACCOUNT = "system:serviceaccount:";
  private static final GroupVersionResource SERVICE_ACCOUNTS =
      GroupVersionResource.core("serviceaccounts");

  private final Extensions extensions;
  private final LoopbackApi api;
  private final RequestComponents components;
  private final PluginObjects pluginObjects;

  ControllerCreator(
      Extensions extensions,
      LoopbackApi api,
      RequestComponents components,
      PluginObjects pluginObjects) {
    this.extensions = extensions;
    this.api = api;
    this.components = components;
    this.pluginObjects = pluginObjects;
  }

  EnabledController.Created create(
      ExtensionChoice choice,
      ControllerFactory<?> factory,
      Function<GroupVersionResource, Informer> informers,
      WriteFence fence)
      throws SpiException {
    return new Instance(choice, factory, informers, fence);
  }

  private final class Instance implements EnabledController.Created {
    private final String name;
    private final LoadedPlugin plugin;
    private final UserInfo user;
    private final Function<RawRequest, Response> asServer;
    private final Optional<AuthorizedReader> reader;
    private final LoopbackClient client;
    private final Extensions.ScopedController created;
    private volatile boolean isInstalled;

    Instance(
        ExtensionChoice choice,
        ControllerFactory<?> factory,
        Function<GroupVersionResource, Informer> informers,
        WriteFence fence)
        throws SpiException {
      LoadedPlugin owner = extensions.plugins().pluginOf(ExtensionPoint.CONTROLLERS, choice);
      name = choice.name();
      plugin = owner;
      user = factory.user();
      asServer = fence.guard(components::handleAsServer);
      reader =
          factory.usesServerPermissions()
              ? Optional.empty()
              : Optional.of(
                  new AuthorizedReader(
                      api.objects(),
                      user,
                      components.authorization(),
                      resource -> pluginObjects.ownsCrd(owner, resource)));
      client =
          new LoopbackClient(
              reader.isPresent() ? reader.get() : api.objects(),
              factory.fieldManager(),
              fence.guard(this::send));
      created =
          extensions.createController(
              choice,
              informers,
              reader.isPresent() ? client : new LoopbackClient(api.objects(), asServer));
    }

    private Response send(RawRequest request) {
      WorkPriority.current().giveWay();
      return components.pipeline().handleForController(user, request);
    }

    @Override
    public Controller controller() {
      return created.controller();
    }

    @Override
    public ControllerClient client() {
      return client;
    }

    @Override
    public void install() throws SpiException, InterruptedException {
      Optional<ObjectValue> account = serviceAccount();
      if (!plugin.isBuiltIn()) {
        List<BootstrapObjects> sources = new ArrayList<>();
        sources.add(() -> account.stream().toList());
        if (controller() instanceof BootstrapObjects objects) {
          sources.add(objects);
        }
        pluginObjects.addController(plugin, name, sources);
        isInstalled = true;
        return;
      }
      if (account.isPresent()) {
        createIfMissing(account.get());
      }
      if (controller() instanceof BootstrapObjects objects) {
        new ObjectReconciler(api.builtIn(), asServer).reconcile(objects);
      }
    }

    /// With it, the controller's permissions can be seen and bound like those of any client.
    private Optional<ObjectValue> serviceAccount() {
      if (!user.name().startsWith(SERVICE_ACCOUNT)) {
        return Optional.empty();
      }
      String[] account = user.name().substring(SERVICE_ACCOUNT.length()).split(":", 2);
      return Optional.of(
          ObjectValue.builder()
              .put("kind", "ServiceAccount")
              .put("apiVersion", "v1")
              .put(
                  "metadata",
                  ObjectValue.builder()
                      .put("name", account[1])
                      .put("namespace", account[0])
                      .build())
              .build());
    }

    private void createIfMissing(ObjectValue account) throws SpiException {
      ObjectKey key = new ObjectKey(Metadata.text(account, "namespace"), Metadata.name(account));
      if (api.objects().get(SERVICE_ACCOUNTS, key).isPresent()) {
        return;
      }
      try {
        new LoopbackClient(api.objects(), asServer)
            .create(SERVICE_ACCOUNTS, key.namespace(), account);
      } catch (ControllerClient.ApiFailure e) {
        if (e.kind() != ErrorKind.CONFLICT) {
          throw e;
        }
      }
    }

    @Override
    public void requireWatch(GroupVersionResource resource) throws SpiException {
      if (reader.isPresent()) {
        reader.get().requireWatch(resource);
      }
    }

    @Override
    public void release() {
      // An invalid object stays on record, so that `doctor` reports it between the attempts to
      // start.
      if (isInstalled) {
        pluginObjects.removeController(plugin, name);
      }
      created.scope().close();
    }
  }
}
