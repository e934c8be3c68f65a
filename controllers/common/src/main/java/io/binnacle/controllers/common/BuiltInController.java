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

/// The factory of a built-in controller. Its plugin configures it by a chain of calls, and must not
/// change it afterward.
public final class BuiltInController<C extends Record> implements ControllerFactory<C> {
  private final String name;
  private final Class<C> configType;
  private final Creator<C> creator;
  private List<String> aliases = List.of();
  private Optional<String> leaseName = Optional.empty();
  private String fieldManager;
  private UserInfo user;
  private String eventComponent;
  private boolean isOnByDefault = true;
  private Predicate<KubernetesFeatures> requirement = _ -> true;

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

  private BuiltInController(String name, Class<C> configType, Creator<C> creator) {
    this.name = name;
    this.configType = configType;
    this.creator = creator;
    this.fieldManager = name;
    this.user = serviceAccount(name);
    this.eventComponent = name;
  }

  /// Returns a controller of kube-controller-manager. Its service account and the component in its
  /// Events have its name.
  public static <C extends Record> BuiltInController<C> of(
      String name, Class<C> settings, Creator<C> creator) {
    return new BuiltInController<>(name, settings, creator).withProgram("kube-controller-manager");
  }

  public static BuiltInController<NoSettings> of(String name, PlainCreator creator) {
    return of(name, NoSettings.class, (_, context) -> creator.create(context));
  }

  /// Returns a controller that Kubernetes lacks. It is disabled by default.
  public static <C extends Record> BuiltInController<C> optional(
      String name, Class<C> settings, Creator<C> creator) {
    return new BuiltInController<>(name, settings, creator).disabledByDefault();
  }

  public static BuiltInController<NoSettings> optional(String name, PlainCreator creator) {
    return optional(name, NoSettings.class, (_, context) -> creator.create(context));
  }

  /// Sets an older name that `--controllers` also accepts, e.g. `job`.
  public BuiltInController<C> withAlias(String alias) {
    aliases = List.of(alias);
    return this;
  }

  /// Sets the Kubernetes program that has this controller. Its name is that of the Lease, so that
  /// the real program can take over, and that of the field manager.
  public BuiltInController<C> withProgram(String program) {
    leaseName = Optional.of(program);
    fieldManager = program;
    return this;
  }

  /// For a controller that uses server-side apply under its own name.
  public BuiltInController<C> withOwnFieldManager() {
    fieldManager = name;
    return this;
  }

  /// Sets the account in `kube-system` as which the controller acts.
  public BuiltInController<C> withAccount(String account) {
    user = serviceAccount(account);
    return this;
  }

  public BuiltInController<C> withUser(String userName) {
    user = UserInfo.of(userName, UserInfo.ALL_AUTHENTICATED);
    return this;
  }

  public BuiltInController<C> withEventComponent(String component) {
    eventComponent = component;
    return this;
  }

  public BuiltInController<C> enabledByDefault() {
    isOnByDefault = true;
    return this;
  }

  public BuiltInController<C> disabledByDefault() {
    isOnByDefault = false;
    return this;
  }

  /// Runs the controller only where a built-in resource is served, in any version.
  public BuiltInController<C> onlyIfServed(ResourceType<?> type) {
    requirement = requirement.and(features -> features.servesAnyVersionOf(type.resource()));
    return this;
  }

  public BuiltInController<C> onlyIfEnabled(FeatureGate gate) {
    requirement = requirement.and(gate::isEnabledIn);
    return this;
  }

  @Override
  public boolean mayStandBy() {
    return true;
  }

  @Override
  public boolean usesServerPermissions() {
    return true;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Class<C> configType() {
    return configType;
  }

  @Override
  public List<String> aliases() {
    return aliases;
  }

  @Override
  public boolean isOnByDefault() {
    return isOnByDefault;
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
    return leaseName.orElseGet(ControllerFactory.super::leaseName);
  }

  @Override
  public String fieldManager() {
    return fieldManager;
  }

  @Override
  public String eventComponent() {
    return eventComponent;
  }

  @Override
  public UserInfo user() {
    return user;
  }

  private static UserInfo serviceAccount(String account) {
    return UserInfo.of(
        "system:serviceaccount:kube-system:" + account,
        "system:serviceaccounts",
        "system:serviceaccounts:kube-system",
        UserInfo.ALL_AUTHENTICATED);
  }
}
