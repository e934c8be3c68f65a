package io.binnacle.controllers.meta;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// Creates a controller of kube-controller-manager that needs no configuration. It shares
/// upstream's Lease, so that a real kube-controller-manager can take over.
///
/// @param name upstream's name, e.g. `job-controller`
/// @param serviceAccount the account as which upstream's controller acts
public record KubeControllerFactory(
    String name, List<String> aliases, String serviceAccount, Creator creator)
    implements ControllerFactory<KubeControllerFactory.NoSettings> {
  public static final String LEASE = "kube-controller-manager";

  /// There is nothing to configure.
  public record NoSettings() {}

  /// Creates an instance of a controller.
  @FunctionalInterface
  public interface Creator {
    Controller create(PluginContext context) throws SpiException;
  }

  /// Returns the factory of a controller whose service account has its name.
  public static KubeControllerFactory of(String name, Creator creator) {
    return new KubeControllerFactory(name, List.of(), name, creator);
  }

  /// @param names older names that `--controllers` also knows, e.g. `job`
  public KubeControllerFactory withAliases(List<String> names) {
    return new KubeControllerFactory(name, List.copyOf(names), serviceAccount, creator);
  }

  public KubeControllerFactory withServiceAccount(String account) {
    return new KubeControllerFactory(name, aliases, account, creator);
  }

  @Override
  public Class<NoSettings> configType() {
    return NoSettings.class;
  }

  @Override
  public Controller create(NoSettings settings, PluginContext context) throws SpiException {
    return creator.create(context);
  }

  @Override
  public String leaseName() {
    return LEASE;
  }

  @Override
  public String fieldManager() {
    return LEASE;
  }

  @Override
  public String eventComponent() {
    return EventComponents.of(name);
  }

  @Override
  public UserInfo user() {
    return userOf(serviceAccount);
  }

  /// Returns the user of a service account in `kube-system`.
  public static UserInfo userOf(String serviceAccount) {
    return UserInfo.of(
        "system:serviceaccount:kube-system:" + serviceAccount,
        "system:serviceaccounts",
        "system:serviceaccounts:kube-system",
        UserInfo.ALL_AUTHENTICATED);
  }
}
