package io.binnacle.controllers.scheduler.outoftree;

import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.spi.SpiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls a plugin for one pod, and turns any failure into the failure of that pod's attempt.
record PluginCalls(String plugin, PodInfo pod) {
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
      LOG.atError()
          .setCause(e)
          .addKeyValue("plugin", plugin)
          .addKeyValue("pod", pod.key())
          .log("a scheduler plugin failed; the pod will be retried");
      String cause = e instanceof SpiException ? e.getMessage() : e.toString();
      throw new SchedulingException(step.replace("%s", '"' + plugin + '"') + ": " + cause, e);
    }
  }
}
