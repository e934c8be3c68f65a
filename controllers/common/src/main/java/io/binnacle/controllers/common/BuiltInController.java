package io.binnacle.controllers.common;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.views.ResourceType;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The factory of a built-in controller.
///
/// @param aliases older names that `--controllers` also accepts, e.g. `job`
/// @param program the Kubernetes program that has this controller. Its name is that of the Lease,
///   so that the real program can take over, and that of the field manager
/// @param serviceAccount the account in `kube-system` as which the controller acts
/// @param requirement whether a control plane has what the controller needs
public record BuiltInController<C extends Record>(
    String name,
    Class<C> configType,
    Creator<C> creator,
    List<String> aliases,
    Optional<String> program,
    String serviceAccount,
    String eventComponent,
    boolean isOnByDefault,
    Predicate<KubernetesFeatures> requirement)
    implements ControllerFactory<C> {
  public static final String KUBE_CONTROLLER_MANAGER = "kube-controller-manager";

  /// There is nothing to configure.
  public record NoSettings() {}

  /// Creates an instance of a controller that has settings.
  @FunctionalInterface
  public interface Creator<C> {
    Controller create(C settings, PluginContext context) throws SpiException;
  }

  /// Creates an instance of a controller that has no settings.
  @FunctionalInterface
  public interface PlainCreator {
    Controller create(PluginContext context) throws SpiException;
  }

  /// Returns a controller of kube-controller-manager. Its service account and the component in its
  /// Events have its name.
  public static <C extends Record> BuiltInController<C> of(
      String name, Class<C> settings, Creator<C> creator) {
    return new BuiltInController<>(
        name,
        settings,
        creator,
        List.of(),
        Optional.of(KUBE_CONTROLLER_MANAGER),
        name,
        name,
        true,
        _ -> true);
  }

  public static BuiltInController<NoSettings> of(String name, PlainCreator creator) {
    return of(name, NoSettings.class, (_, context) -> creator.create(context));
  }

  /// Returns a controller that Kubernetes lacks. It is disabled by default.
  public static <C extends Record> BuiltInController<C> optional(
      String name, Class<C> settings, Creator<C> creator) {
    return new BuiltInController<>(
        name, settings, creator, List.of(), Optional.empty(), name, name, false, _ -> true);
  }

  public static BuiltInController<NoSettings> optional(String name, PlainCreator creator) {
    return optional(name, NoSettings.class, (_, context) -> creator.create(context));
  }

  public BuiltInController<C> withAlias(String alias) {
    return new BuiltInController<>(
        name,
        configType,
        creator,
        List.of(alias),
        program,
        serviceAccount,
        eventComponent,
        isOnByDefault,
        requirement);
  }

  public BuiltInController<C> withProgram(String other) {
    return new BuiltInController<>(
        name,
        configType,
        creator,
        aliases,
        Optional.of(other),
        serviceAccount,
        eventComponent,
        isOnByDefault,
        requirement);
  }

  public BuiltInController<C> withAccount(String account) {
    return new BuiltInController<>(
        name,
        configType,
        creator,
        aliases,
        program,
        account,
        eventComponent,
        isOnByDefault,
        requirement);
  }

  public BuiltInController<C> withEventComponent(String component) {
    return new BuiltInController<>(
        name,
        configType,
        creator,
        aliases,
        program,
        serviceAccount,
        component,
        isOnByDefault,
        requirement);
  }

  public BuiltInController<C> disabledByDefault() {
    return new BuiltInController<>(
        name,
        configType,
        creator,
        aliases,
        program,
        serviceAccount,
        eventComponent,
        false,
        requirement);
  }

  /// Returns a controller that runs only where a built-in resource is served, in any version.
  public BuiltInController<C> onlyIfServed(ResourceType<?> type) {
    return new BuiltInController<>(
        name,
        configType,
        creator,
        aliases,
        program,
        serviceAccount,
        eventComponent,
        isOnByDefault,
        requirement.and(features -> features.servesAnyVersionOf(type.resource())));
  }

  /// Returns a controller that runs only where a feature gate is enabled.
  public BuiltInController<C> onlyIfEnabled(FeatureGate gate) {
    return new BuiltInController<>(
        name,
        configType,
        creator,
        aliases,
        program,
        serviceAccount,
        eventComponent,
        isOnByDefault,
        requirement.and(gate::isEnabledIn));
  }

  @Override
  public boolean appliesTo(KubernetesFeatures features) {
    return requirement.test(features);
  }

  @Override
  public Controller create(C settings, PluginContext context) throws SpiException {
    return creator.create(settings, context);
  }

  @Override
  public String leaseName() {
    return program.orElseGet(ControllerFactory.super::leaseName);
  }

  @Override
  public String fieldManager() {
    return program.orElse(name);
  }

  @Override
  public UserInfo user() {
    return UserInfo.of(
        "system:serviceaccount:kube-system:" + serviceAccount,
        "system:serviceaccounts",
        "system:serviceaccounts:kube-system",
        UserInfo.ALL_AUTHENTICATED);
  }
}
