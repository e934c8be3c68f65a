package io.binnacle.clients.webhook;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.random.RandomGenerator;

/// Chooses a ready endpoint from the EndpointSlices of a Service, as kube-apiserver does with
/// `--enable-aggregator-routing`. Does not use the cluster IP, which cannot be reached from a host
/// without kube-proxy. Thread-safe.
///
/// @param random chooses among the endpoints
public record EndpointServiceResolver(ObjectReader objects, RandomGenerator random)
    implements ServiceResolver {
  private static final GroupVersionResource SERVICES = GroupVersionResource.core("services");

  @Override
  public InetSocketAddress resolve(String namespace, String name, int port)
      throws WebhookException {
    try {
      ObjectValue service =
          objects
              .get(SERVICES, new ObjectKey(namespace, name))
              .orElseThrow(
                  () -> new WebhookException("service " + FieldError.quote(name) + " not found"));
      if (service.text("spec", "type").orElse("").equals("ExternalName")) {
        return InetSocketAddress.createUnresolved(
            service.text("spec", "externalName").orElse(""), port);
      }
      String portName = portName(service, name, port);
      String family = service.texts("spec", "ipFamilies").stream().findFirst().orElse("");
      List<ObjectValue> slices = ServiceEndpoint.slices(objects, namespace, name);
      return ServiceEndpoint.candidates(slices, portName, family, random)
          .map(endpoint -> InetSocketAddress.createUnresolved(endpoint.address(), endpoint.port()))
          .findFirst()
          .orElseThrow(
              () ->
                  new WebhookException(
                      "no endpoints available for service " + FieldError.quote(name)));
    } catch (WebhookException e) {
      throw e;
    } catch (SpiException e) {
      throw new WebhookException(String.valueOf(e.getMessage()), e);
    }
  }

  private static String portName(ObjectValue service, String name, int port)
      throws WebhookException {
    return ServiceEndpoint.portName(service, port)
        .orElseThrow(
            () ->
                new WebhookException(
                    "no service port " + port + " found for service " + FieldError.quote(name)));
  }
}
