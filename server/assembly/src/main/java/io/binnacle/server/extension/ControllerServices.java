package io.binnacle.server.extension;

import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// The services of the [io.binnacle.spi.PluginContext] that only controllers can use.
///
/// @param informers returns the informer of a resource
/// @param resources returns the resources that the server serves
public record ControllerServices(
    Function<GroupVersionResource, Informer> informers, Supplier<List<ApiResource>> resources) {}
