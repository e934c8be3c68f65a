package io.binnacle.controllermanager;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.spi.ObjectReader.Following;
import io.binnacle.spi.ObjectReader.Observer;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The parts of the server that controllers need.
///
/// @param self the server's own client, which is not fenced
/// @param informerSource reports the objects of a resource and their changes; the resource need not
///   be served yet
/// @param flushInformer returns a latch that opens when an informer has all that the watch cache
///   has now
/// @param memory limits the memory of reconciliations
public record ControllerDependencies(
    ControllerClient self,
    BiFunction<GroupVersionResource, Observer, Following> informerSource,
    Function<Observer, CountDownLatch> flushInformer,
    WorkQueueMetrics metrics,
    MemoryBudget memory,
    ServerTime time) {}
