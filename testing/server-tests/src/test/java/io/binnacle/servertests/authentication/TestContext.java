package io.binnacle.servertests.authentication;

import io.binnacle.apimachinery.FakePluginContext;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cel.plugin.PluginExpressionCompiler;
import io.binnacle.clients.webhook.HttpJsonClient;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.expression.ExpressionCompiler;
import io.binnacle.spi.expression.ExpressionType;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.spi.webhook.JsonClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/// What an authenticator gets from a server without objects, whose own issuer is `https://here`.
record TestContext(Clock clock, Metrics metrics) implements FakePluginContext {
  @Override
  public JsonClient jsonClient(ClientTlsSettings tls) throws SpiException {
    return HttpJsonClient.of(tls);
  }

  @Override
  public Meters meters() {
    return metrics.meters("test");
  }

  @Override
  public Meters kubernetesMeters() {
    return metrics.kubernetesMeters();
  }

  @Override
  public ExpressionCompiler expressions(Map<String, ExpressionType> variables) {
    return new PluginExpressionCompiler(KubernetesRelease.DEFAULT.version(), variables);
  }

  @Override
  public TokenTrust tokenTrust() {
    return new TokenTrust(List.of("https://here"), List.of("https://here"), List.of());
  }

  @Override
  public ObjectValue readFile(Path file) throws SpiException {
    try {
      return (ObjectValue) YamlReader.parseFile(Files.readAllBytes(file)).value();
    } catch (IOException | MalformedException e) {
      throw SpiException.misconfigured(file + ": " + e.getMessage());
    }
  }
}
