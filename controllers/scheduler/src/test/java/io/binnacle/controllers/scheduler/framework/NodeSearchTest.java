package io.binnacle.controllers.scheduler.framework;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.SelectorIndex;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.FakeInformer;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.DeviceCounter;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Profile.WeightedPlugin;
import io.binnacle.controllers.scheduler.plugins.ImageLocality;
import io.binnacle.controllers.scheduler.plugins.InterPodAffinity;
import io.binnacle.controllers.scheduler.plugins.NodeAffinity;
import io.binnacle.controllers.scheduler.plugins.NodePorts;
import io.binnacle.controllers.scheduler.plugins.NodeResourcesBalancedAllocation;
import io.binnacle.controllers.scheduler.plugins.NodeResourcesFit;
import io.binnacle.controllers.scheduler.plugins.NodeUnschedulable;
import io.binnacle.controllers.scheduler.plugins.PodTopologySpread;
import io.binnacle.controllers.scheduler.plugins.ResourceScore;
import io.binnacle.controllers.scheduler.plugins.TaintToleration;
import io.binnacle.controllers.scheduler.plugins.WorkloadSelectors;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Service;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag(Tier.FULL)
class NodeSearchTest {
  private static final List<String> ZONES = List.of("", "z1", "z2", "z3");
  private static final ObjectValue OTHER_ARGS =
      TestCluster.parse(
          """
          scoringStrategy: {type: MostAllocated}
          resources: [{name: cpu}, {name: example.test/gpu}]
          addedAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchExpressions: [{key: rack, operator: NotIn, values: [r3]}]}]
          """);

  private final Random random = new Random(TestRun.current().seed(NodeSearchTest.class));
  private final RandomObjects objects = new RandomObjects(random);
  private final Cluster cluster = new Cluster();
  private final List<PodInfo> assigned = new ArrayList<>();
  private final List<PodInfo> nominated = new ArrayList<>();
  private boolean hasDeviceClass;

  /// Where the next [#searchFromScratch] begins.
  private int start;

  /// Among how many nodes with the highest score the last search has chosen.
  private int ties;

  private final RandomGenerator tieBreaker =
      new RandomGenerator() {
        @Override
        public long nextLong() {
          return random.nextLong();
        }

        @Override
        public int nextInt(int bound) {
          ties = bound;
          return random.nextInt(bound);
        }
      };

  /// Compares all nodes, since threads start only for a sample of at least 200.
  private static Profile profile(List<SchedulingPlugin> plugins) {
    return profile(plugins, 100);
  }

  private static Profile profile(List<SchedulingPlugin> plugins, int percentageOfNodesToScore) {
    return new Profile(
        "default-scheduler",
        plugins,
        plugins.stream().map(plugin -> new WeightedPlugin(plugin, 1)).toList(),
        List.of(),
        new Extenders(List.of()),
        percentageOfNodesToScore);
  }

  /// @param args the arguments of all plugins
  private List<SchedulingPlugin> builtInPlugins(ObjectValue args) {
    var version = KubernetesRelease.DEFAULT.defaults().version();
    ObjectValue service =
        TestCluster.parse("{metadata: {namespace: ns}, spec: {selector: {app: a}}}");
    return List.of(
        new NodeUnschedulable(),
        new TaintToleration(),
        NodeAffinity.of(args),
        new NodePorts(),
        new NodeResourcesFit(
            ResourceScore.of(args.object("scoringStrategy").orElse(ObjectValue.empty())),
            Set.of(),
            _ -> hasDeviceClass,
            () -> DeviceCounter.NONE),
        new PodTopologySpread(
            new WorkloadSelectors(
                SelectorIndex.ofServices(FakeInformer.of(Service.TYPE, List.of(service))),
                Map.of()),
            PodTopologySpread.SYSTEM_DEFAULTS,
            /* isSystemDefault= */ true,
            KubernetesRelease.DEFAULT.version()),
        new InterPodAffinity(
            FakeInformer.of(Namespace.TYPE, List.of()), 1, /* ignoresExistingPods= */ false),
        NodeResourcesBalancedAllocation.of(args, () -> DeviceCounter.NONE, version),
        new ImageLocality(version));
  }

  @Test
  void cachedResultsAndThreadsChangeNoDecision() {
    for (int i = 0; i < 300; i++) {
      cluster.put(objects.node("n" + i, objects.any(ZONES)));
    }
    List<Profile> profiles =
        List.of(
            profile(builtInPlugins(ObjectValue.empty())), profile(builtInPlugins(OTHER_ARGS), 0));
    NodeSearch search = new NodeSearch(cluster, tieBreaker, new Parallelism(4));
    List<ObjectValue> templates =
        new ArrayList<>(Stream.generate(objects::template).limit(8).toList());
    for (int step = 0; step < 600; step++) {
      if (step % 8 == 0) {
        templates.set(random.nextInt(templates.size()), objects.template());
      }
      changeCluster(RandomObjects.pod(objects.any(templates), "other" + step));
      PodInfo pod = RandomObjects.pod(objects.any(templates), "p" + step);
      Profile profile = objects.any(profiles);

      Expected expected = searchFromScratch(pod, profile);
      ties = 1;
      switch (search.search(pod, profile)) {
        case Decision.Fits(String node) -> {
          assertThat(expected.best()).as("step %d: %s", step, pod).contains(node).hasSize(ties);
          assign(pod, node);
        }
        case Decision.Unschedulable(Diagnosis diagnosis, var _) -> {
          assertThat(diagnosis.rejectionsByNode()).isEqualTo(expected.rejections());
          assertThat(diagnosis.plugins()).isEqualTo(expected.plugins());
        }
      }
    }
  }

  private void assign(PodInfo pod, String node) {
    assigned.add(pod.assignedTo(node));
    cluster.put(assigned.getLast());
  }

  /// Nodes seldom come, go or change their zones, since that empties the cache.
  private void changeCluster(PodInfo pod) {
    ParsedNode node = cluster.order().at(random.nextInt(cluster.size())).node();
    int choice = random.nextInt(100);
    if (choice < 2) {
      cluster.put(objects.node("n" + random.nextInt(400), objects.any(ZONES)));
    } else if (choice < 4) {
      cluster.removeNode(node.name());
    } else if (choice < 6) {
      hasDeviceClass = !hasDeviceClass;
    } else if (choice < 12) {
      nominated.add(pod.withNominatedNode(node.name()));
      cluster.nominations().put(nominated.getLast(), node.name());
    } else if (choice < 15 && !nominated.isEmpty()) {
      cluster.nominations().remove(nominated.removeFirst().uid());
    } else if (choice < 55 && !assigned.isEmpty()) {
      cluster.removePod(assigned.remove(random.nextInt(assigned.size())).uid());
    } else if (choice < 65) {
      assign(pod, node.name());
    } else {
      cluster.put(objects.node(node.name(), node.zoneLabel().orElse("")));
    }
  }

  private record Expected(
      List<String> best, Map<String, Rejection> rejections, Set<String> plugins) {}

  /// Runs all plugins for one node after the other, in a copy of the cluster that has no caches.
  private Expected searchFromScratch(PodInfo pod, Profile profile) {
    Cluster copy = new Cluster();
    cluster.nodes().forEach(node -> copy.put(node.node()));
    assigned.forEach(copy::put);
    nominated.forEach(other -> copy.nominations().put(other, other.nominatedNode()));
    Filters filters = Filters.of(pod, profile, copy);
    List<NodeInfo> feasible = new ArrayList<>();
    Map<String, Rejection> rejections = new HashMap<>();
    Set<String> plugins = new HashSet<>();
    for (int i = 0; i < copy.size() && feasible.size() < profile.sampleSize(copy.size()); i++) {
      NodeInfo node = copy.order().at(start % copy.size());
      start = (start + 1) % copy.size();
      new Trial(pod, node, filters)
          .check(copy, plugins)
          .ifPresentOrElse(why -> rejections.put(node.name(), why), () -> feasible.add(node));
    }
    return new Expected(best(pod, feasible, profile, copy), rejections, plugins);
  }

  private static List<String> best(
      PodInfo pod, List<NodeInfo> nodes, Profile profile, Cluster cluster) {
    long[] totals = new long[nodes.size()];
    for (WeightedPlugin weighted : profile.scores()) {
      Optional<NodeScorer> scorer =
          weighted.plugin().scorer(pod, NodeSample.of(nodes, cluster), cluster);
      if (scorer.isPresent()) {
        long[] scores = nodes.stream().mapToLong(scorer.get()::score).toArray();
        scorer.get().normalize(scores);
        Arrays.setAll(totals, i -> totals[i] + scores[i]);
      }
    }
    long highest = Arrays.stream(totals).max().orElse(0);
    return IntStream.range(0, totals.length)
        .filter(i -> totals[i] == highest)
        .mapToObj(i -> nodes.get(i).name())
        .toList();
  }

  /// Accepts all nodes, and records those that it checks or scores.
  private static final class Recorder implements SchedulingPlugin {
    private final List<String> checked = new ArrayList<>();
    private final List<String> scored = new ArrayList<>();

    private record Filter(Recorder recorder) implements NodeFilter.Local {
      @Override
      public Optional<Rejection> check(NodeInfo node) {
        recorder.checked.add(node.name());
        return Optional.empty();
      }
    }

    private record Scorer(Recorder recorder) implements NodeScorer.Local {
      @Override
      public long score(NodeInfo node) {
        recorder.scored.add(node.name());
        return 0;
      }
    }

    @Override
    public String name() {
      return "Recorder";
    }

    @Override
    public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
      return PreFilterResult.filter(new Filter(this));
    }

    @Override
    public Optional<NodeScorer> scorer(PodInfo pod, NodeSample nodes, Cluster cluster) {
      return Optional.of(new Scorer(this));
    }
  }

  private void addEqualNodes(int count) {
    for (int i = 0; i < count; i++) {
      cluster.put(
          ParsedNode.of(
              Node.of(
                  TestCluster.parse(
                      """
                      metadata: {name: n%1$d, labels: {kubernetes.io/hostname: n%1$d}}
                      status: {allocatable: {cpu: "1", pods: "10"}}
                      """
                          .formatted(i)))));
    }
  }

  @Test
  void theNextWorkloadExaminesOnlyTheNodeThatHasChanged() {
    addEqualNodes(100);
    Recorder recorder = new Recorder();
    Profile profile =
        profile(
            Stream.concat(builtInPlugins(ObjectValue.empty()).stream(), Stream.of(recorder))
                .toList());
    NodeSearch search = new NodeSearch(cluster, random, Parallelism.NONE);
    String node = ((Decision.Fits) search.search(apart("a"), profile)).node();
    assertThat(recorder.checked).hasSize(100);
    recorder.checked.clear();
    recorder.scored.clear();

    assign(apart("a"), node);
    assertThat(search.search(apart("b"), profile)).isInstanceOf(Decision.Fits.class);

    assertThat(recorder.checked).containsExactly(node);
    assertThat(recorder.scored).containsExactly(node);
  }

  /// Filters and scores nodes without a cache.
  private record Uncached(NodeFilter filter, ToLongFunction<NodeInfo> scores)
      implements SchedulingPlugin, NodeScorer {
    @Override
    public String name() {
      return "Uncached";
    }

    @Override
    public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
      return PreFilterResult.filter(filter);
    }

    @Override
    public Optional<NodeScorer> scorer(PodInfo pod, NodeSample nodes, Cluster cluster) {
      return Optional.of(this);
    }

    @Override
    public long score(NodeInfo node) {
      return scores.applyAsLong(node);
    }

    @Override
    public boolean scoresInParallel() {
      return true;
    }
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void severalThreadsFilterAndScoreNodes() {
    addEqualNodes(200);
    // One thread alone would wait forever at the first node.
    Phaser meeting = new Phaser(2);
    Consumer<NodeInfo> meet =
        node -> {
          if (Set.of("n0", "n199").contains(node.name())) {
            meeting.arriveAndAwaitAdvance();
          }
        };
    Uncached plugin =
        new Uncached(
            node -> {
              meet.accept(node);
              return Optional.empty();
            },
            node -> {
              meet.accept(node);
              return node.name().equals("n150") ? 1 : 0;
            });
    NodeSearch search = new NodeSearch(cluster, random, new Parallelism(2));

    assertThat(search.search(apart("a"), profile(List.of(plugin))))
        .isEqualTo(new Decision.Fits("n150"));
    assertThat(meeting.getPhase()).isEqualTo(2);
  }

  @Test
  void aFilterThatIsNotThreadSafeStaysOnTheCallingThread() {
    addEqualNodes(400);
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    NodeFilter filter =
        new NodeFilter() {
          @Override
          public Optional<Rejection> check(NodeInfo node) {
            threads.add(Thread.currentThread());
            return Optional.empty();
          }

          @Override
          public boolean isThreadSafe() {
            return false;
          }
        };
    NodeSearch search = new NodeSearch(cluster, random, new Parallelism(4));

    assertThat(search.search(apart("a"), profile(List.of(new Uncached(filter, _ -> 0)))))
        .isInstanceOf(Decision.Fits.class);
    assertThat(threads).containsExactly(Thread.currentThread());
  }

  private static PodInfo apart(String app) {
    return RandomObjects.pod(
        TestCluster.parse(
            """
            metadata: {namespace: ns, labels: {app: %1$s}}
            spec:
              containers: [{resources: {requests: {cpu: 10m}}}]
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: %1$s}}}
            """
                .formatted(app)),
        app);
  }
}
