package io.binnacle.plugintest;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.api.ApiExtension;
import io.binnacle.spi.api.ApiFactory;
import io.binnacle.spi.api.ApiRequest;
import io.binnacle.spi.api.ComputedResource;
import io.binnacle.spi.api.CrdConversion;
import io.binnacle.spi.api.StatusException;
import io.binnacle.spi.api.Subresource;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/// Serves each type of API, and fails in the way that the parameter or field `fail` selects.
public final class SampleApis implements Plugin {
  static final String DEFINITION =
      """
      group: example.com
      scope: Namespaced
      names: {kind: Cost, plural: costs}
      versions:
      - name: v1
        selectableFields: [{jsonPath: .currency}]
        additionalPrinterColumns: [{name: Hint, type: string, jsonPath: .hint}]
        schema:
          openAPIV3Schema:
            type: object
            properties:
              amount: {type: integer, minimum: 0, description: What it costs.}
              currency: {type: string, default: EUR}
              user: {type: string}
      """;

  /// @param definition replaces that of the computed resource
  /// @param subresource replaces the name of the subresource
  public record Config(Optional<String> definition, Optional<String> subresource) {}

  @Override
  public List<ApiFactory<?>> apis() {
    return List.of(
        new ApiFactory<Config>() {
          @Override
          public String name() {
            return "sample";
          }

          @Override
          public Class<Config> configType() {
            return Config.class;
          }

          @Override
          public ApiExtension create(Config config, PluginContext context) {
            return () ->
                List.of(
                    new Costs(config.definition().orElse(DEFINITION), context),
                    new Spin(config.subresource().orElse("spin")),
                    new Sizes());
          }
        });
  }

  private record Costs(String definition, PluginContext context)
      implements ComputedResource.Lister, ComputedResource.Creator {

    private static ObjectValue cost(String namespace, String name, long amount) {
      return ObjectValue.of("amount", Value.of(amount))
          .with("hint", Value.of("about " + amount))
          .withAt(Value.of(namespace), "metadata", "namespace")
          .withAt(Value.of(name), "metadata", "name")
          .withAt(Value.of(name), "metadata", "labels", "app");
    }

    /// Ignores the namespace of the request.
    @Override
    public List<ObjectValue> list(ApiRequest request) throws SpiException, InterruptedException {
      ObjectValue web = cost("default", "web", 3);
      switch (request.parameter("fail").orElse("")) {
        case "bug" -> throw new IllegalStateException("a bug");
        case "error" -> throw new StackOverflowError();
        case "outage" ->
            throw new SpiException(ErrorKind.UNAVAILABLE, "DOWN", "the ledger is down");
        case "status" -> throw new StatusException(Status.failure(402, "Unpaid", "pay first"));
        case "memory" -> context.memory().reserve(Long.MAX_VALUE);
        case "hang" -> new Semaphore(0).acquire();
        case "negative" -> web = web.with("amount", Value.of(-1));
        case "nameless" -> web = web.withoutAt("metadata", "name");
        case "twice" -> web = cost("default", "db", 1);
        case "labels" -> web = web.withAt(Value.of(1), "metadata", "labels");
        default -> {}
      }
      return List.of(
          web,
          cost("secret", "web", 9),
          cost("default", "db", 5).with("currency", Value.of("USD")));
    }

    @Override
    public ObjectValue create(ApiRequest request, ObjectValue object) {
      return object.with("user", Value.of(request.user().name()));
    }
  }

  private record Spin(String name) implements Subresource.Reader, Subresource.Action {
    @Override
    public GroupVersionResource parent() {
      return new GroupVersionResource("example.com", "v2", "wheels");
    }

    @Override
    public String kind() {
      return "Spin";
    }

    @Override
    public String schema() {
      return "{type: object, properties: {turns: {type: integer, maximum: 9}, distance: {type:"
          + " integer}}}";
    }

    @Override
    public ObjectValue get(ApiRequest request, ObjectValue wheel) {
      return create(request, wheel, ObjectValue.of("turns", Value.of(1)));
    }

    @Override
    public ObjectValue create(ApiRequest request, ObjectValue wheel, ObjectValue spin) {
      long distance = spin.integer("turns").orElse(0L) * wheel.integer("diameter").orElse(0L);
      return spin.with("distance", Value.of(distance));
    }
  }

  private record Sizes() implements CrdConversion {
    @Override
    public String crd() {
      return "wheels.example.com";
    }

    @Override
    public ObjectValue convert(ObjectValue wheel, String version) {
      return switch (wheel.text("fail").orElse("")) {
        case "bug" -> throw new IllegalStateException("a bug");
        case "rename" -> wheel.withAt(Value.of("other"), "metadata", "name");
        default ->
            version.equals("v2")
                ? wheel.with("diameter", Value.of(wheel.integer("radius").orElse(0L) * 2))
                : wheel.with("radius", Value.of(wheel.integer("diameter").orElse(0L) / 2));
      };
    }
  }
}
