package io.binnacle.controllers.scheduler.devices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.claim.DeviceTaintRules;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.FakeInformer;
import io.binnacle.controllers.scheduler.cluster.DeviceCounter;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.resource.v1.AllocationResult;
import io.binnacle.views.resource.v1.DeviceClass;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceSlice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceAllocatorTest {
  private static final ParsedNode NODE =
      ParsedNode.of(Node.of(TestCluster.parse("metadata: {name: node}")));
  private static final String NUMA =
      """
      devices: [{name: a0, attributes: {numa: {int: 0}}}, {name: a1, attributes: {d/numa: {int: 1}}},
        {name: b0, attributes: {numa: {int: 1}}}, {name: b1}]
      """;
  private static final String LINK =
      """
      devices: [{name: link, allowMultipleAllocations: true,
        capacity: {speed: {value: "10", requestPolicy: {default: "2", %s}}}}]
      """;

  private final List<ObjectValue> slices = new ArrayList<>();
  private final List<ObjectValue> claims = new ArrayList<>();
  private final List<ObjectValue> pending = new ArrayList<>();
  private final List<ObjectValue> rules = new ArrayList<>();
  private final DeviceTaintRules taintRules =
      new DeviceTaintRules(Optional.of(FakeInformer.of(DeviceTaintRule.TYPE, rules)));
  private KubernetesFeatures features = KubernetesRelease.of("1.36").defaults();

  /// Advances by a millisecond each time that it is read.
  private Instant now = Instant.EPOCH;

  private DeviceSelectorEvaluator selectors() {
    return new DeviceSelectorEvaluator(
        prefix ->
            (_, device) -> {
              if (prefix.equals("missing")) {
                throw SpiException.misconfigured("no such key: missing");
              }
              return device.text("name").orElseThrow().startsWith(prefix);
            },
        features.version());
  }

  private void useVersion(String minor) {
    features = KubernetesRelease.of(minor).defaults();
  }

  private void addSlice(String pool, int generation, int count, String spec) {
    slices.add(
        TestCluster.parse(
            "spec: {driver: d, pool: {name: %s, generation: %d, resourceSliceCount: %d}, %s}"
                .formatted(pool, generation, count, spec)));
  }

  private void addDevices(String devices) {
    addSlice("p", 1, 1, "nodeName: node, " + devices);
  }

  private void addDevices(int count) {
    addDevices("devices: " + IntStream.range(0, count).mapToObj("{name: a%d}"::formatted).toList());
  }

  private void addAllocated(String result) {
    claims.add(
        TestCluster.parse(
            "status: {allocation: {devices: {results: [{driver: d, pool: p, %s}]}}}"
                .formatted(result)));
  }

  /// Parses a claim. In these tests, a selector is a prefix of device names: `only:a` selects `a0`.
  private static ObjectValue claim(String name, String devices) {
    String expanded =
        devices
            .replaceAll("only:(\\w+)", "selectors: [{cel: {expression: $1}}]")
            .replace("GPU", "deviceClassName: gpu");
    return TestCluster.parse(
        "{metadata: {namespace: ns, name: %s}, spec: {devices: {%s}}}".formatted(name, expanded));
  }

  private DeviceInformers informers() {
    ObjectValue gpu =
        TestCluster.parse("{metadata: {name: gpu}, spec: {config: [{opaque: {driver: class}}]}}");
    return DeviceInformers.of(
        FakeInformer.of(ResourceClaim.TYPE, claims),
        FakeInformer.of(ResourceSlice.TYPE, slices),
        FakeInformer.of(DeviceClass.TYPE, List.of(gpu)),
        taintRules,
        features);
  }

  private DeviceFilter filter(ObjectValue... wanted) {
    DeviceInformers objects = informers();
    return new DeviceFilter(
        new PodDevices(
            PodInfo.of(Pod.of(ObjectValue.empty())),
            ResourceClaim.TYPE.views(List.of(wanted)),
            Map.of(),
            Optional.empty()),
        new DeviceInventory(objects, pending.stream().map(AllocationResult::of).toList()),
        new DeviceMatcher(objects, selectors()),
        new BindingConditions(() -> now = now.plusMillis(1), Duration.ofMinutes(10)),
        Duration.ofSeconds(10),
        features);
  }

  /// Returns the allocated devices as `request=device`, or why there are none.
  private String outcome(ObjectValue... wanted) {
    DeviceFilter filter = filter(wanted);
    return filter
        .check(NodeInfo.of(NODE, List.of()))
        .map(rejection -> rejection.reasons().getFirst())
        .orElseGet(
            () ->
                filter.allocate(NODE).orElseThrow().stream()
                    .flatMap(allocation -> allocation.choices().stream())
                    .map(choice -> choice.request().name() + "=" + choice.device().name())
                    .collect(Collectors.joining(" ")));
  }

  private String outcome(String exactly) {
    return outcome(exactly(exactly));
  }

  private static ObjectValue exactly(String fields) {
    return claim("c", "requests: [{name: r, exactly: {GPU, %s}}]".formatted(fields));
  }

  private ObjectValue allocation(ObjectValue claim) {
    DeviceFilter filter = filter(claim);
    return filter
        .allocate(NODE)
        .orElseThrow()
        .getFirst()
        .toResult(
            NODE, filter.matcher()::classSpec, RandomGenerator.getDefault(), features.version())
        .json();
  }

  private ObjectValue result(String exactly) {
    return allocation(exactly(exactly)).objects("devices", "results").getFirst();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          requests: [{name: r, exactly: {GPU}}, {name: s, exactly: {GPU, count: 2, only:a}}] | r=b0 s=a0 s=a1
          requests: [{name: r, exactly: {GPU, only:a}}, {name: s, exactly: {GPU, allocationMode: All, only:a}}] | cannot allocate all claims
          requests: [{name: r, exactly: {GPU}}, {name: s, exactly: {GPU, allocationMode: All, only:a}}] | r=b0 s=a0 s=a1
          requests: [{name: r, exactly: {GPU, allocationMode: All, only:z}}] | cannot allocate all claims
          requests: [{name: r, exactly: {GPU, count: 2}}], constraints: [{matchAttribute: d/numa}] | r=a1 r=b0
          requests: [{name: r, exactly: {GPU, count: 2}}], constraints: [{matchAttribute: e/numa}] | cannot allocate all claims
          requests: [{name: r, exactly: {GPU, count: 3}}], constraints: [{distinctAttribute: d/numa}] | cannot allocate all claims
          requests: [{name: r, exactly: {GPU, only:b}}, {name: s, exactly: {GPU, only:a1}}], constraints: [{distinctAttribute: d/numa, requests: [r]}, {distinctAttribute: d/numa, requests: [s]}] | r=b0 s=a1
          requests: [{name: r, firstAvailable: [{name: x, GPU, count: 33}, {name: z, GPU, only:b}]}] | r/z=b0
          requests: [{name: r, firstAvailable: [{name: x, GPU, count: 4}, {name: z, GPU}]}, {name: s, exactly: {GPU}}] | r/z=a0 s=a1
          requests: [{name: r, firstAvailable: [{name: x, GPU, count: 3}, {name: z, GPU, count: 2}]}], constraints: [{matchAttribute: d/numa, requests: [r/x]}] | r/z=a0 r/z=a1
          """)
  void backtracksOverDevicesAndAlternatives(String devices, String expected) {
    addDevices(NUMA);
    assertThat(outcome(claim("c", devices))).isEqualTo(expected);
  }

  @Test
  void backtracksAcrossClaims() {
    addDevices(NUMA);
    ObjectValue second = claim("other", "requests: [{name: s, exactly: {GPU, only:a0}}]");
    assertThat(outcome(exactly(""), second)).isEqualTo("r=a1 s=a0");
  }

  @Test
  void reportsFaultyClaims() {
    addDevices(NUMA);
    assertThatThrownBy(() -> outcome("count: 33"))
        .hasMessage(
            "running \"DynamicResources\" filter plugin: claim ns/c, request r: adding 33 devices"
                + " exceeds the claim limit of 32, with 0 already accounted for");
    ObjectValue all =
        claim(
            "c",
            "requests: [{name: r, exactly: {GPU, allocationMode: All}}],"
                + " constraints: [{matchAttribute: d/numa}]");
    assertThatThrownBy(() -> outcome(all))
        .hasMessageEndingWith(
            "claim ns/c, request r: cannot add device d/p/a1 because a claim constraint would not"
                + " be satisfied");
  }

  @Test
  void boundsTheTimeOfASearch() {
    addDevices(30);
    assertThat(outcome("count: 31")).isEqualTo("cannot allocate all claims");
    ObjectValue hard =
        claim(
            "c",
            "requests: [{name: r, exactly: {GPU, count: 15}}, {name: s, exactly: {GPU, count:"
                + " 16}}]");
    assertThatThrownBy(() -> outcome(hard))
        .hasMessageEndingWith("node node: timed out trying to allocate devices");
    useVersion("1.35");
    assertThat(outcome(hard)).isEqualTo("timed out trying to allocate devices");
  }

  @Test
  void adminAccessNeitherNeedsNorTakesFreeDevices() {
    addDevices(2);
    addAllocated("device: a0");
    addAllocated("device: a1, adminAccess: true");
    assertThat(outcome("adminAccess: true, count: 2")).isEqualTo("r=a0 r=a1");
    assertThat(result("adminAccess: true").flag("adminAccess")).isTrue();
    assertThat(outcome("")).isEqualTo("r=a1");
  }

  @Test
  void adminAccessDoesNotBlockAnotherClaimOfThePod() {
    addDevices(1);
    ObjectValue second = claim("other", "requests: [{name: s, exactly: {GPU}}]");
    assertThat(outcome(exactly("adminAccess: true"), second)).isEqualTo("r=a0 s=a0");
  }

  @Test
  void taintsNeedTolerationsWhichTheResultKeeps() {
    addDevices(
        """
        devices: [{name: a, taints: [{key: hot, effect: NoExecute}]},
          {name: b, taints: [{key: hot, effect: None}]}]
        """);
    assertThat(outcome("")).isEqualTo("r=b");
    String tolerations = "tolerations: [{key: hot, operator: Exists}]";
    assertThat(outcome(tolerations)).isEqualTo("r=a");
    assertThat(result(tolerations).get("tolerations"))
        .isEqualTo(TestCluster.parse(tolerations).get("tolerations"));
  }

  @Test
  void in134EachSliceHasItsOwnCounterSets() {
    features = KubernetesRelease.of("1.34").with(FeatureGate.DRA_PARTITIONABLE_DEVICES, true);
    String slice =
        """
        nodeName: node, sharedCounters: [{name: s, counters: &all {mem: {value: 8Gi}}}],
        devices: [{name: %1$s0, consumesCounters: [{counterSet: s, counters: *all}]},
          {name: %1$s1, consumesCounters: [{counterSet: s, counters: *all}]}]
        """;
    addSlice("p", 1, 2, slice.formatted("a"));
    addSlice("p", 1, 2, slice.formatted("b"));

    assertThat(outcome("count: 2")).isEqualTo("r=a0 r=b0");
    addAllocated("device: a0");
    assertThat(outcome("")).isEqualTo("r=b0");
  }

  @Test
  void partitionsShareCounters() {
    addSlice(
        "p", 1, 2, "nodeName: node, sharedCounters: [{name: s, counters: {mem: {value: 8Gi}}}]");
    String partition =
        "{name: %s, consumesCounters: [{counterSet: s, counters: {mem: {value: %s}}}]}";
    List<String> partitions =
        List.of(
            partition.formatted("whole", "8Gi"),
            partition.formatted("left", "4Gi"),
            partition.formatted("right", "4Gi"));
    addSlice("p", 1, 2, "nodeName: node, devices: " + partitions);
    assertThat(outcome("count: 2")).isEqualTo("r=left r=right");
    addAllocated("device: left");
    assertThat(outcome("")).isEqualTo("r=right");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          validRange: {min: "2", step: "2"} |            | 2
          validRange: {min: "2", step: "2"} | speed: "1" | 2
          validRange: {min: "2", step: "2"} | speed: "3" | 4
          validRange: {min: "2"}            | speed: "3" | 3
          validRange: {min: "2", max: "4"}  | speed: "5" |
          validValues: ["2", "6"]           | speed: "3" | 6
          validValues: ["2", "6"]           | speed: "7" |
          validValues: ["2"]                | other: "1" |
          """)
  void roundsCapacityUpByItsPolicy(String policy, String requested, String consumed) {
    addDevices(LINK.formatted(policy));
    String request = requested == null ? "" : "capacity: {requests: {%s}}".formatted(requested);
    if (consumed == null) {
      assertThat(outcome(request)).isEqualTo("cannot allocate all claims");
    } else {
      assertThat(result(request).text("consumedCapacity", "speed")).contains(consumed);
      assertThat(result(request).text("shareID")).isPresent();
    }
  }

  @Test
  void countsEachShareOfADeviceOnce() {
    addDevices(LINK.formatted(""));
    addAllocated("device: link, shareID: x, consumedCapacity: {speed: '6'}");
    pending.add(claims.getFirst().object("status", "allocation").orElseThrow());
    ObjectValue other = claim("other", "requests: [{name: s, exactly: {GPU}}]");
    assertThat(outcome(exactly(""), other)).isEqualTo("r=link s=link");
    assertThat(outcome(exactly("capacity: {requests: {speed: '3'}}"), other))
        .isEqualTo("cannot allocate all claims");
  }

  @Test
  void usesOnlyCompleteAndValidPoolsOfTheNewestGeneration() {
    addDevices(1);
    addSlice("p", 2, 2, "nodeName: node, devices: [{name: b}]");
    assertThat(outcome("")).isEqualTo("cannot allocate all claims");
    assertThatThrownBy(() -> outcome("allocationMode: All"))
        .hasMessageEndingWith(
            "asks for all devices, but resource pool d/p is currently being updated");
    addSlice("p", 2, 2, "nodeName: node, devices: [{name: b}]");
    assertThat(outcome("")).isEqualTo("invalid resource pools were encountered");
  }

  @Test
  void prefersDevicesWithoutBindingConditions() {
    addSlice(
        "a",
        1,
        1,
        "allNodes: true, devices: [{name: x, bindsToNode: true, bindingConditions: [Up]}]");
    addSlice("b", 1, 1, "perDeviceNodeSelection: true, devices: [{name: z, allNodes: true}]");
    assertThat(outcome("count: 2")).isEqualTo("r=z r=x");
    assertThat(allocation(exactly("")).has("nodeSelector")).isFalse();
    assertThat(allocation(exactly("only:x")).has("nodeSelector")).isTrue();
    assertThat(result("only:x").texts("bindingConditions")).containsExactly("Up");
  }

  @Test
  void scoresAndConfiguresTheChosenAlternative() {
    addDevices(2);
    ObjectValue claim =
        claim(
            "c",
            """
            requests: [{name: r, firstAvailable: [{name: x, GPU, only:b}, {name: z, GPU}]},
              {name: s, exactly: {GPU}}],
            config: [{requests: [r/x]}, {requests: [r/z]}, {requests: [r, s]}, {}]
            """);
    assertThat(allocation(claim).objects("devices", "config"))
        .map(config -> config.text("source").orElseThrow() + config.texts("requests"))
        .containsExactly(
            "FromClass[r/z, s]",
            "FromClaim[r/z]",
            "FromClaim[r, s]",
            "FromClaim[r, s]",
            "FromClaim[]");
    assertThat(new FirstAvailableScorer(filter(claim)).score(NodeInfo.of(NODE, List.of())))
        .isEqualTo(7);
  }

  @Test
  void waitsWithAllDevicesForAPoolThatHasOnlyItsCountersYet() {
    addDevices(1);
    addSlice("q", 1, 2, "nodeName: node, sharedCounters: [{name: s, counters: {c: {value: '1'}}}]");
    assertThat(outcome("")).isEqualTo("r=a0");
    assertThatThrownBy(() -> outcome("allocationMode: All"))
        .hasMessageEndingWith("resource pool d/q is currently being updated");
  }

  @Test
  void countsTheDevicesOfAnExtendedResource() {
    addDevices(NUMA);
    addSlice("q", 1, 1, "nodeName: other, devices: [{name: a9}]");
    addAllocated("device: a0");
    addAllocated("device: b0");
    ObjectValue deviceClass =
        TestCluster.parse(
            """
            metadata: {name: gpu}
            spec: {extendedResourceName: example.com/gpu, selectors: [{cel: {expression: a}}]}
            """);
    DeviceInformers objects =
        DeviceInformers.of(
            FakeInformer.of(ResourceClaim.TYPE, claims),
            FakeInformer.of(ResourceSlice.TYPE, slices),
            FakeInformer.of(DeviceClass.TYPE, List.of(deviceClass)),
            taintRules,
            features);
    DeviceCounter counter =
        new DeviceClassCounter(
            objects,
            new DeviceInventory(objects, pending.stream().map(AllocationResult::of).toList()),
            selectors());
    assertThat(counter.count("example.com/gpu", NODE)).isEqualTo(new DeviceCounter.Count(2, 1));
    assertThat(counter.count("example.com/other", NODE)).isEqualTo(DeviceCounter.Count.ZERO);
  }

  @ParameterizedTest
  @CsvSource({"1.35, false", "1.36, true"})
  void classesProvideExtendedResourcesOnlyWithTheGate(String version, boolean provides) {
    useVersion(version);
    DeviceInformers objects = informers();
    assertThat(objects.classOf("deviceclass.resource.kubernetes.io/gpu").isPresent())
        .isEqualTo(provides);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          deviceSelector: {device: a0},          | NoSchedule | r=a1
          deviceSelector: {driver: d, pool: p},  | NoExecute  | cannot allocate all claims
          deviceSelector: {},                    | NoSchedule | cannot allocate all claims
          deviceSelector: {},                    | None       | r=a0
          deviceSelector: {pool: q, device: a0}, | NoSchedule | r=a0
          ''                                     | NoSchedule | r=a0
          """)
  void avoidsTheDevicesThatARuleTaints(String selector, String effect, String expected) {
    addDevices(2);
    rules.add(
        TestCluster.parse("spec: {%s taint: {key: k, effect: %s}}".formatted(selector, effect)));
    assertThat(outcome("count: 1")).isEqualTo(expected);
    assertThat(outcome("tolerations: [{key: k, operator: Exists}]")).isEqualTo("r=a0");
  }

  @Test
  void listsEachConfigurationOnceSince137() {
    useVersion("1.37");
    addDevices(2);
    ObjectValue claim =
        claim(
            "c",
            """
            requests: [{name: r, exactly: {GPU}}, {name: s, firstAvailable: [{name: t, GPU}]}],
            config: [{requests: [r, s/t], opaque: {driver: both}}, {requests: [s], opaque: {driver: one}}]
            """);
    assertThat(allocation(claim).objects("devices", "config"))
        .map(config -> config.text("opaque", "driver").orElseThrow() + config.texts("requests"))
        .containsExactly("class[]", "both[]", "one[s]");
  }

  @Test
  void namesTheDeviceInErrorsSince137() {
    useVersion("1.37");
    addDevices(1);
    assertThatThrownBy(() -> outcome("only:missing"))
        .hasMessageContaining(
            "claim ns/c: selector #0 on device d/p/a0: CEL runtime error: no such key: missing."
                + " consider using CEL optional chaining");
  }

  @ParameterizedTest
  @CsvSource({"1.36, r=free", "1.37, cannot allocate all claims"})
  void allDevicesIncludeThoseWithoutFreeCapacitySince137(String minor, String expected) {
    useVersion(minor);
    String shared = "allowMultipleAllocations: true, capacity: {speed: {value: '1'}}";
    addDevices("devices: [{name: full, %s}, {name: free, %s}]".formatted(shared, shared));
    addAllocated("device: full, shareID: x, consumedCapacity: {speed: '1'}");
    assertThat(outcome("allocationMode: All")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1.36, 2Ki", "1.37, '2048'"})
  void roundedCapacityHasTheFormatOfTheStepSince137(String minor, String expected) {
    useVersion(minor);
    addDevices(
        """
        devices: [{name: a, allowMultipleAllocations: true, capacity: {size: {value: 1M,
          requestPolicy: {default: "0", validRange: {min: "0", step: "1024"}}}}}]
        """);
    assertThat(result("capacity: {requests: {size: 2k}}").text("consumedCapacity", "size"))
        .contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          taints: [{key: k, effect: NoSchedule}]          | r=a1 | r=a0
          bindingConditions: [Attached]                   | r=a0 | r=a1
          consumesCounters: [{counterSet: s}]             | r=a0 | r=a1
          """)
  void ignoresTheStoredFieldsOfDisabledFeatures(String field, String on136, String on135) {
    addDevices("sharedCounters: [{name: s}], devices: [{name: a0, " + field + "}, {name: a1}]");
    assertThat(outcome("")).isEqualTo(on136);
    useVersion("1.35");
    assertThat(outcome("")).isEqualTo(on135);
  }

  @Test
  void sharesNoDeviceWithoutConsumableCapacity() {
    addDevices("devices: [{name: a0, allowMultipleAllocations: true}]");
    addAllocated("device: a0, shareID: first");
    assertThat(outcome("")).isEqualTo("r=a0");
    useVersion("1.35");
    assertThat(outcome("")).isEqualTo("cannot allocate all claims");
    assertThatThrownBy(() -> outcome("capacity: {requests: {speed: '1'}}"))
        .hasMessageEndingWith("the DRAConsumableCapacity feature is disabled");
  }

  @ParameterizedTest
  @CsvSource({"1.34, r=a0", "1.35, cannot allocate all claims"})
  void allocatesFromAnIncompletePoolOnlyOn134(String version, String expected) {
    useVersion(version);
    addSlice("p", 1, 2, "nodeName: node, devices: [{name: a0}]");
    assertThat(outcome("")).isEqualTo(expected);
  }

  @Test
  void failsAtAPoolWithDuplicateDevicesOn134() {
    useVersion("1.34");
    addSlice("p", 1, 3, "nodeName: node, devices: [{name: a0}]");
    addSlice("p", 1, 3, "nodeName: node, devices: [{name: a0}]");
    assertThatThrownBy(() -> outcome(""))
        .hasMessageEndingWith("pool p is invalid: duplicate device name a0");
  }

  @Test
  void aClaimThatIsListedTwiceNeedsItsDevicesTwice() {
    addDevices(NUMA);
    assertThat(outcome(exactly(""), exactly(""))).isEqualTo("r=a0 r=a1");
    assertThat(outcome(exactly("only:a0"), exactly("only:a0")))
        .isEqualTo("cannot allocate all claims");
  }

  @Test
  void aNegativeCapacityFailsSince137() {
    useVersion("1.37");
    addDevices(LINK.formatted(""));
    assertThatThrownBy(() -> outcome("capacity: {requests: {speed: '-1'}}"))
        .hasMessageEndingWith(
            "claim ns/c, request r: checking capacity for device d/p/link: capacity \"speed\":"
                + " capacity value is negative");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      matchAttribute    | ints: [1, 2]          | ints: [2, 3]          | int: 2     | r=a r=b r=c
      matchAttribute    | ints: [1, 2]          | ints: [2, 3]          | ints: [1, 3] | cannot allocate all claims
      matchAttribute    | version: 1.0.0+x      | versions: [1.0.0+y]   | version: 1.0.0 | r=a r=b r=c
      matchAttribute    | version: 1.0.0        | strings: [1.0.0]      | version: 1.0.0 | cannot allocate all claims
      distinctAttribute | ints: [1, 2]          | ints: [3, 4]          | int: 5     | r=a r=b r=c
      distinctAttribute | ints: [1, 2]          | ints: [3, 4]          | int: 2     | cannot allocate all claims
      """)
  void constraintsCompareListsAsSets(
      String constraint, String a, String b, String c, String expected) {
    useVersion("1.38");
    addDevices(
        "devices: [{name: a, attributes: {x: {%s}}}, {name: b, attributes: {x: {%s}}}, {name: c, attributes: {x: {%s}}}]"
            .formatted(a, b, c));

    assertThat(
            outcome(
                claim(
                    "c",
                    "requests: [{name: r, exactly: {GPU, count: 3}}], constraints: [{%s: d/x}]"
                        .formatted(constraint))))
        .isEqualTo(expected);
  }

  @Test
  void aDeviceThatSkipsNodeOperationsNeedsANodeThatDeclaresThem() {
    useVersion("1.38");
    addDevices("skipNodeOperations: ['*'], devices: [{name: a}]");
    ParsedNode declaring =
        ParsedNode.of(
            Node.of(
                TestCluster.parse(
                    "{metadata: {name: node}, status: {declaredFeatures: [DRAOptionalNodeOperations]}}")));

    assertThat(outcome("count: 1")).isEqualTo("cannot allocate all claims");
    ChosenDevice chosen =
        filter(exactly("count: 1"))
            .allocate(declaring)
            .orElseThrow()
            .getFirst()
            .choices()
            .getFirst();
    assertThat(chosen.toResult(RandomGenerator.getDefault()).skipNodeOperations())
        .containsExactly("*");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      1.37 | capacity: {requests: {d/speed: "1"}}                   | cannot allocate all claims
      1.38 | capacity: {requests: {d/speed: "1"}}                   | r=link
      1.37 | adminAccess: true, capacity: {requests: {speed: "5"}}  | cannot allocate all claims
      1.38 | adminAccess: true, capacity: {requests: {speed: "5"}}  | r=link
      1.38 | adminAccess: true, capacity: {requests: {speed: "11"}} | cannot allocate all claims
      """)
  void capacityRequestsFollowTheVersion(String version, String request, String expected) {
    useVersion(version);
    addDevices(LINK.formatted(""));
    addAllocated("device: link, shareID: s, consumedCapacity: {speed: '9'}");

    assertThat(outcome(request)).isEqualTo(expected);
  }
}
