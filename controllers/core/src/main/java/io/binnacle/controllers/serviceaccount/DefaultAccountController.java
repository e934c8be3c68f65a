package io.binnacle.controllers.serviceaccount;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Creates the service account `default` in each namespace, which pods use unless they name
/// another.
public final class DefaultAccountController implements Controller {
  static final GroupVersionResource ACCOUNTS = GroupVersionResource.core("serviceaccounts");
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");
  private static final String DEFAULT = "default";

  private final Informer namespaces;
  private final Informer accounts;

  public DefaultAccountController(PluginContext context) {
    this.namespaces = context.informer(NAMESPACES);
    this.accounts = context.informer(ACCOUNTS);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Trigger.self(NAMESPACES),
        new Trigger(
            ACCOUNTS,
            account ->
                ObjectMeta.name(account).equals(DEFAULT)
                    ? List.of(new ObjectKey("", ObjectMeta.namespace(account)))
                    : List.of()));
  }

  @Override
  public Result reconcile(ObjectKey namespace, ControllerClient client) throws SpiException {
    if (isActive(namespace) && accounts.get(new ObjectKey(namespace.name(), DEFAULT)).isEmpty()) {
      ObjectValue account =
          ObjectValue.builder()
              .put("apiVersion", "v1")
              .put("kind", "ServiceAccount")
              .put("metadata", ObjectValue.of("name", Value.of(DEFAULT)))
              .build();
      try {
        var _ = client.create(ACCOUNTS, namespace.name(), account);
      } catch (ApiFailure e) {
        if (e.kind() != ErrorKind.CONFLICT && !ApiFailures.isNamespaceTerminating(e)) {
          throw e;
        }
      }
    }
    return new Result.Done();
  }

  private boolean isActive(ObjectKey namespace) {
    return namespaces
        .get(namespace)
        .filter(object -> object.hasTextAt("Active", "status", "phase"))
        .isPresent();
  }
}
