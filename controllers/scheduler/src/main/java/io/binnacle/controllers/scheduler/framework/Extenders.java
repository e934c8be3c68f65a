package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Extender.Verb;
import io.binnacle.spi.SpiException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls all extenders in the order and with the error handling of kube-scheduler. Thread-safe.
public final class Extenders {
  /// Stands for all extenders among the plugins that have rejected a pod.
  public static final String NAME = "Extender";

  private static final Logger LOG = LoggerFactory.getLogger(Extenders.class);

  private final List<Extender> all;

  /// Ignorable extenders are called last.
  public Extenders(List<? extends Extender> configured) {
    this.all =
        List.copyOf(
            configured.stream().sorted(Comparator.comparing(Extender::isIgnorable)).toList());
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }

  private List<Extender> handling(Verb verb, PodInfo pod) {
    return all.isEmpty() ? all : all.stream().filter(each -> each.handles(verb, pod)).toList();
  }

  /// Returns the nodes that every extender accepts.
  ///
  /// @param rejections receives the reasons for the other nodes
  /// @throws SchedulingException if an extender that is not ignorable fails
  List<NodeInfo> filter(PodInfo pod, List<NodeInfo> nodes, Map<String, Rejection> rejections) {
    List<NodeInfo> feasible = nodes;
    for (Extender extender : handling(Verb.FILTER, pod)) {
      if (feasible.isEmpty()) {
        break;
      }
      try {
        Extender.Filtered result = extender.filter(pod, feasible);
        rejections.putAll(result.rejections());
        feasible = result.nodes();
      } catch (SpiException e) {
        skipIfIgnorable(extender, pod, e);
      }
    }
    return feasible;
  }

  /// Adds the scores of all extenders, which are called in parallel. One that fails adds nothing.
  ///
  /// @param totals the scores in the order of the nodes
  void addScores(PodInfo pod, List<NodeInfo> nodes, long[] totals) {
    List<Extender> prioritizers = handling(Verb.PRIORITIZE, pod);
    if (prioritizers.isEmpty()) {
      return;
    }
    Map<String, Long> sums = new ConcurrentHashMap<>();
    try {
      ConcurrentCalls.forEach(prioritizers, extender -> prioritize(extender, pod, nodes, sums))
          .check();
    } catch (SpiException e) {
      throw new SchedulingException(String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SchedulingException("the scheduler is shutting down", e);
    }
    for (int i = 0; i < totals.length; i++) {
      totals[i] += sums.getOrDefault(nodes.get(i).name(), 0L);
    }
  }

  private static void prioritize(
      Extender extender, PodInfo pod, List<NodeInfo> nodes, Map<String, Long> sums) {
    try {
      extender.prioritize(pod, nodes).forEach((node, score) -> sums.merge(node, score, Long::sum));
    } catch (SpiException e) {
      logSkipped(extender, pod, e);
    }
  }

  /// Returns the candidates for preemption that every extender accepts.
  ///
  /// @throws SchedulingException if an extender that is not ignorable fails
  public List<Victims> preempt(PodInfo pod, List<Victims> candidates, Cluster cluster) {
    List<Victims> accepted = candidates;
    for (Extender extender : handling(Verb.PREEMPT, pod)) {
      if (accepted.isEmpty()) {
        break;
      }
      try {
        accepted = withVictims(extender.preempt(pod, accepted, cluster), extender);
      } catch (SpiException e) {
        skipIfIgnorable(extender, pod, e);
      }
    }
    return accepted;
  }

  private static List<Victims> withVictims(List<Victims> candidates, Extender extender) {
    List<Victims> valid = new ArrayList<>();
    for (Victims victims : candidates) {
      if (!victims.pods().isEmpty()) {
        valid.add(victims);
      } else if (!extender.isIgnorable()) {
        throw new SchedulingException(
            "expected at least one victim pod on node \"" + victims.node() + "\"");
      }
    }
    return valid;
  }

  /// Lets an extender bind a pod.
  ///
  /// @return false if the scheduler must bind the pod itself
  /// @throws SchedulingException if an extender that is not ignorable fails
  public boolean bind(PodInfo pod, String node) {
    for (Extender extender : handling(Verb.BIND, pod)) {
      try {
        extender.bind(pod, node);
        return true;
      } catch (SpiException e) {
        skipIfIgnorable(extender, pod, e);
      }
    }
    return false;
  }

  private static void skipIfIgnorable(Extender extender, PodInfo pod, SpiException failure) {
    // A call that shutdown interrupted says nothing about the extender.
    if (!extender.isIgnorable() || Thread.currentThread().isInterrupted()) {
      throw new SchedulingException(String.valueOf(failure.getMessage()), failure);
    }
    logSkipped(extender, pod, failure);
  }

  private static void logSkipped(Extender extender, PodInfo pod, SpiException failure) {
    LOG.atWarn()
        .addKeyValue("extender", extender.name())
        .addKeyValue("pod", pod.key())
        .addKeyValue("cause", failure.getMessage())
        .log("a scheduler extender failed; continuing without it");
  }
}
