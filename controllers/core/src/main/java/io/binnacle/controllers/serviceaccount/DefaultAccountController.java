package io.binnacle.controllers.serviceaccount;

import static io.binnacle.controllers.common.ExpectedFailure.CONFLICT;
import static io.binnacle.controllers.common.ExpectedFailure.NAMESPACE_TERMINATING;
import static io.binnacle.controllers.common.ExpectedFailure.attempt;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.ServiceAccount;
import java.util.List;

/// Creates the service account `default` in each namespace, which pods use unless they name
/// another.
public final class DefaultAccountController implements TypedController {
  private static final String DEFAULT = "default";

  private final TypedInformer<Namespace> namespaces;
  private final TypedInformer<ServiceAccount> accounts;

  public DefaultAccountController(PluginContext context) {
    this.namespaces = TypedInformer.of(context, Namespace.TYPE);
    this.accounts = TypedInformer.of(context, ServiceAccount.TYPE);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(Namespace.TYPE),
        Triggers.of(
            ServiceAccount.TYPE,
            account ->
                account.name().equals(DEFAULT)
                    ? List.of(new ObjectKey("", account.namespace()))
                    : List.of()));
  }

  @Override
  public Result reconcile(ObjectKey namespace, TypedClient client) throws SpiException {
    if (isActive(namespace) && accounts.get(namespace.name(), DEFAULT).isEmpty()) {

      attempt(
          () -> client.create(namespace.name(), new ServiceAccount().withName(DEFAULT)),
          CONFLICT,
          NAMESPACE_TERMINATING);
    }
    return new Result.Done();
  }

  private boolean isActive(ObjectKey namespace) {
    return namespaces
        .get(namespace)
        .filter(object -> object.status().phase().equals("Active"))
        .isPresent();
  }
}
