package io.binnacle.spi.controller;

import io.binnacle.spi.ExtensionFactory;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// Creates a controller.
public interface ControllerFactory<C extends Record> extends ExtensionFactory<C, Controller> {

  /// Checks the configuration and the files that it names, and changes nothing. Only the leader
  /// creates controllers, after startup; every server calls this method before it starts, and so
  /// does `config check`. Before an upgrade or a rollback, a running server calls it again, with
  /// the features of another Kubernetes version. It is not called for a controller whose own
  /// section is missing or empty.
  ///
  /// @param context its informers are empty, and the API may not be available yet
  /// @throws SpiException if the server must not start with this configuration
  default ConfigurationReport check(C config, PluginContext context) throws SpiException {
    return ConfigurationReport.EMPTY;
  }

  /// Other names by which `--controllers` can select it.
  default List<String> aliases() {
    return List.of();
  }

  /// Whether `*` in `--controllers` selects it.
  default boolean isOnByDefault() {
    return true;
  }

  /// Whether the controller has work in a control plane with this Kubernetes version, these feature
  /// gates and these resources. If not, the server does not create it or its service account, and
  /// accepts its name in `--controllers` without effect. Must always return the same for equal
  /// features.
  ///
  /// ```java
  /// public boolean appliesTo(KubernetesFeatures features) {
  ///   return features.serves(new GroupVersionResource("batch", "v1", "jobs"));
  /// }
  /// ```
  default boolean appliesTo(KubernetesFeatures features) {
    return true;
  }

  /// Whether servers that do not lead may keep an instance ready, which shortens a failover. Such
  /// an instance is created, and its informers and triggers run, but it cannot write. It is started
  /// only if its server takes over, and may be closed without that.
  default boolean mayStandBy() {
    return false;
  }

  /// The Lease in `kube-system` whose holder runs the controller. Controllers with the same Lease
  /// run on the same server.
  default String leaseName() {
    return "binnacle-controllers";
  }

  /// The user as whom the controller acts: a service account in `kube-system` with the controller's
  /// name unless overridden. The server creates the service account; what it may do is up to the
  /// authorizers, for example to a ClusterRoleBinding.
  default UserInfo user() {
    return UserInfo.of(
        "system:serviceaccount:kube-system:" + name(),
        "system:serviceaccounts",
        "system:serviceaccounts:kube-system",
        UserInfo.ALL_AUTHENTICATED);
  }

  /// Whether the controller reads the cache, and uses its [PluginContext], with the server's
  /// permissions instead of those of [#user]. Kubernetes' controllers do: their roles do not cover
  /// kube-controller-manager's shared informers. The client of [Controller#reconcile] always sends
  /// its requests as the user.
  default boolean usesServerPermissions() {
    return false;
  }

  /// The field manager that `managedFields` name for fields that the controller writes.
  default String fieldManager() {
    return name();
  }

  /// The component that Events of the controller name as their source.
  default String eventComponent() {
    return name();
  }

  /// Returns a factory that calls a function. The controller runs by default.
  static <C extends Record> ControllerFactory<C> of(
      String name, Class<C> configType, Creator<C, Controller> creator) {
    record Factory<C extends Record>(
        String name, Class<C> configType, Creator<C, Controller> creator)
        implements ControllerFactory<C>, Delegating<C, Controller> {}
    return new Factory<>(name, configType, creator);
  }
}
