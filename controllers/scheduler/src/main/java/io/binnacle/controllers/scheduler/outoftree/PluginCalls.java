package io.binnacle.controllers.scheduler.outoftree;

import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.spi.SpiException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Calls a plugin for one pod, and turns any failure into the failure of that pod's attempt.
///
/// @param hasFailed whether the plugin has failed for any pod
record PluginCalls(String plugin, PodInfo pod, AtomicBoolean hasFailed) {
  private static final Logger LOG = LoggerFactory.getLogger(PluginCalls.class);

  @FunctionalInterface
  interface Call<T> {
    T run() throws SpiException;
  }

  /// @param step kube-scheduler's words for the step, in which `%s` stands for the quoted name of
  ///   the plugin
  /// @throws SchedulingException if the plugin fails
  <T> T call(String step, Call<T> call) {
    try {
      return call.run();
    } catch (SpiException
        | RuntimeException
        | LinkageError
        | AssertionError
        | StackOverflowError e) {
      String cause = e instanceof SpiException ? e.getMessage() : e.toString();
      // The server logs the stack trace of what the plugin throws, and each pod gets an Event.
      LOG.atLevel(hasFailed.getAndSet(true) ? Level.DEBUG : Level.ERROR)
          .addKeyValue("cause", cause)
          .addKeyValue("plugin", plugin)
          .addKeyValue("pod", pod.key())
          .log("a scheduler plugin failed; the pod will be retried");
      throw new SchedulingException(step.replace("%s", '"' + plugin + '"') + ": " + cause, e);
    }
  }
}
