package io.binnacle.server.storage;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.admissionregistration.PolicyParameterCheck;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.apis.kind.ApiDependencies;
import io.binnacle.apis.proxy.ProxySettings;
import io.binnacle.apis.rbac.EscalationCheck;
import io.binnacle.apis.review.AccessReviews;
import io.binnacle.apis.token.TokenRequests;
import io.binnacle.clients.http.OutboundClient;
import io.binnacle.clients.http.Proxy;
import io.binnacle.cluster.join.JoinTokenWriteCheck;
import io.binnacle.kernel.engine.ResourceEngine;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.request.RequestComponents;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Wires the operations on API objects to the store, admission, authorization and the kubelets.
final class OperationDispatcherFactory {
  private OperationDispatcherFactory() {}

  /// @param quorumFailure returns why the store has no quorum; empty if it has one
  static OperationDispatcher create(
      ServerContext server,
      ObjectStore store,
      RequestComponents components,
      Supplier<Optional<String>> quorumFailure) {
    ServerOptions options = server.options();
    ResourceEngine engine =
        ResourceEngine.of(
            server.catalog(),
            store,
            DispatcherAdapters.admissionControl(
                components.admission(),
                new EscalationCheck(components.authorization(), server.objects()),
                List.of(
                    new JoinTokenWriteCheck(components.authorization())::check,
                    new PolicyParameterCheck(
                            components.authorization(),
                            server.objects(),
                            kind ->
                                server
                                    .catalog()
                                    .get()
                                    .ofKind(kind)
                                    .map(ResourceDefinition::address))
                        ::check)),
            request ->
                DispatcherAdapters.requireCreatePermission(components.authorization(), request),
            (request, verb) ->
                DispatcherAdapters.refusal(components.authorization(), request, verb),
            server.clock(),
            server.random());
    return BuiltInApis.dispatcher(
        new ApiDependencies(
            engine,
            components.ranges().stream().map(ServiceIpRange::family).toList(),
            options.resources().nodePorts(),
            components.authorization()::refusal,
            new AccessReviews(
                components.authentication(),
                components.authorization(),
                options.tokens().audiences(),
                server.clock()),
            new TokenRequests(
                options.tokens(),
                components.keys().tokenSigner(),
                server.objects(),
                server.clock(),
                server.random()),
            new ProxySettings(
                new Proxy(new OutboundClient(components.keys().outboundTls())),
                options.kubelets().addressTypes(),
                request ->
                    DispatcherAdapters.connectionRefusal(components.authorization(), request),
                server.extensions()::servesKubeletAt),
            quorumFailure,
            server.clock(),
            server.random()));
  }
}
