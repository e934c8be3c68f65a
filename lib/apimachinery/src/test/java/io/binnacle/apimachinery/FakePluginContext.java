package io.binnacle.apimachinery;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.FileLoader;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.Meters;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SharedService;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.Workload;
import io.binnacle.spi.admission.MatchConditions;
import io.binnacle.spi.authentication.ClientCertificateVerifier;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.expression.DeviceSelector;
import io.binnacle.spi.expression.ExpressionCompiler;
import io.binnacle.spi.expression.ExpressionType;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;
import io.binnacle.spi.storage.StoreContext;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.spi.webhook.JsonClient;
import io.binnacle.spi.webhook.ReviewClient;
import io.binnacle.spi.webhook.WebhookClient;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A context without files and API objects. A test overrides what its plugin needs.
public interface FakePluginContext extends PluginContext, StoreContext {
  @Override
  default String instanceName() {
    return "test";
  }

  @Override
  default Path dataDirectory() {
    throw new UnsupportedOperationException("this context has no directory");
  }

  @Override
  default Clock clock() {
    return Clock.systemUTC();
  }

  @Override
  default RandomGenerator random() {
    return new SplittableRandom(1);
  }

  @Override
  default Meters meters() {
    return Meters.none();
  }

  @Override
  default KubernetesFeatures kubernetesFeatures() {
    return KubernetesRelease.DEFAULT.defaults();
  }

  @Override
  default ObjectReader objects() {
    throw new UnsupportedOperationException("this context has no objects");
  }

  @Override
  default void fail(String reason, Throwable cause) {
    throw new AssertionError(reason, cause);
  }

  @Override
  default Ticker ticker() {
    return Ticker.system();
  }

  @Override
  default Meters kubernetesMeters() {
    return meters();
  }

  @Override
  default MemoryAccounting memory() {
    return MemoryAccounting.NONE;
  }

  @Override
  default Workload workload() {
    return Workload.NONE;
  }

  @Override
  default String readText(Path file) throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default <T> Supplier<T> watchFiles(List<Path> files, FileLoader<T> loader) throws SpiException {
    T value = loader.load();
    return () -> value;
  }

  @Override
  default String serverId() {
    return "";
  }

  @Override
  default ControllerClient client() {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default Authorizer authorizer() {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default WebhookClient webhookClient(Optional<Path> kubeconfig) throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default ReviewClient reviewClient(Path kubeconfig) throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default ReviewClient reviewClient(Path kubeconfig, Duration firstPause) throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default JsonClient jsonClient(ClientTlsSettings tls) throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default JsonClient jsonClient(ClientTlsSettings tls, String egressSelection) throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default MatchConditions matchConditions(ObjectValue webhook) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default void watchAdmissionManifests(
      Path directory, List<String> kinds, Consumer<List<ObjectValue>> listener)
      throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default ExpressionCompiler expressions(Map<String, ExpressionType> variables) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default DeviceSelector deviceSelector(String expression) throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default SchedulerPluginRegistry schedulerPlugins() {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default Informer informer(GroupVersionResource resource) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default Path serverKeys() {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default List<ApiResource> apiResources() {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default ObjectValue readFile(Path file) throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default ObjectValue parseObject(String source, String text) throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default ClientCertificateVerifier clientCertificateVerifier(Path authorities)
      throws SpiException {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  default TokenTrust tokenTrust() {
    return new TokenTrust(List.of(), List.of(), List.of());
  }

  @Override
  default List<PublicKey> externalTokenKeys(String keyId) {
    return List.of();
  }

  @Override
  default Optional<PeerNetwork> peers() {
    return Optional.empty();
  }

  @Override
  default <S> S service(SharedService<?, S> service) {
    throw new UnsupportedOperationException("not needed by the test");
  }
}
