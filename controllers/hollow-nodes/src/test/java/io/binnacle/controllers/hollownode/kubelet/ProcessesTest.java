package io.binnacle.controllers.hollownode.kubelet;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.hollownode.kubelet.Processes.Outcome;
import io.binnacle.controllers.hollownode.reference.PodDataLimit;
import io.binnacle.controllers.hollownode.reference.ReferencedObjects;
import io.binnacle.memory.BudgetAccounting;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessesTest {
  private static final Pod POD =
      Pod.of(
          TestCluster.parse(
              """
              metadata: {name: web, namespace: default, uid: u, labels: {app: shop}}
              spec:
                securityContext: {runAsUser: 1000}
                containers:
                - name: main
                  resources: {limits: {memory: 1Gi}}
                  envFrom: [{prefix: X_, configMapRef: {name: colors}}]
                  env:
                  - {name: WORD, valueFrom: {secretKeyRef: {name: login, key: word}}}
                  - {name: URL, value: '$(X_sky):$(WORD)$$(WORD)$(NONE)'}
                  - {name: APP, valueFrom: {fieldRef: {fieldPath: "metadata.labels['app']"}}}
                  - {name: MI, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
                  - {name: LOOP, value: 'sh -c "$LOOP"; sh -c "$LOOP"'}
                  volumeMounts:
                  - {name: empty, mountPath: /all/hidden}
                  - {name: all, mountPath: /all/}
                  - {name: all, mountPath: /etc/sky, subPath: sky}
                - {name: other, volumeMounts: [{name: whole, mountPath: /whole}]}
                volumes:
                - {name: empty, emptyDir: {}}
                - {name: whole, secret: {secretName: login}}
                - name: all
                  projected:
                    sources:
                    - configMap: {name: colors}
                    - downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}
                    - secret:
                        name: login
                        items:
                        - {key: word, path: d/word}
                        - {key: word, path: d/root-only, mode: 256}
                        - {key: word, path: hidden/word}
              """));
  private static final Container MAIN = POD.spec().containers().getFirst();

  private final Map<String, ObjectValue> stored =
      new HashMap<>(
          Map.of(
              "colors", TestCluster.parse("{data: {sky: blue}, binaryData: {bin: eA==}}"),
              "login", TestCluster.parse("data: {word: cHc=, unused: bm8=}")));
  private final ReferencedObjects objects =
      new ReferencedObjects(
          reference -> Optional.ofNullable(stored.get(reference.key().name())),
          1 << 20,
          new BudgetAccounting(MemoryBudget.ofProcess()));
  private final List<ObjectKey> exited = new ArrayList<>();
  private final Processes processes = new Processes(true, objects, exited::add);

  private String exec(String script) throws IOException {
    RecordingConsole console = new RecordingConsole();
    Clock clock = Clock.fixed(Instant.parse("2026-03-04T05:06:07Z"), ZoneOffset.UTC);
    processes.shell(POD, MAIN, clock).start(List.of("sh", "-c", script), console);
    return console.output().strip().replace('\n', '|');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '~',
      textBlock =
          """
          echo $X_sky $X_bin $WORD $APP $MI # blue pw shop 1024
          printenv URL # blue:pw$(WORD)$(NONE)
          ls / # all|bin|etc
          ls /bin/printf; /bin/printf 'a\\tb%%\\n' >/dev/null; echo $? # /bin/printf|0
          printf '%s=%d\\n' a 1 b # a=1|b=0
          printf '[%-3s][%3s][%04d]%b%%' a b -7 'c\\nd' # [a  ][  b][-007]c|d%
          printf -- '-$X_sky' ignored # -$X_sky
          printf '%.2f' 1 # sh: the simulated shell does not support this use of printf
          echo -ne 'a\\nb'; echo 'c\\nd' # a|bc\\nd
          date -u # 2026-03-04T05:06:07Z
          date '+%F %T %Z %s %%'; date -R # 2026-03-04 05:06:07 UTC 1772600767 %|Wed, 04 Mar 2026 05:06:07 +0000
          date foo; echo $? # date: invalid date 'foo'|1
          date -d tomorrow # sh: the simulated shell does not support date -d
          hostname -i # sh: the simulated shell does not support hostname -i
          ls -l all # bin|d|hidden|labels|sky
          cat /all/bin /etc/sky /all/./d/../d/word /all/labels # xbluepwapp="shop"
          cat /all/d/root-only # cat: can't open '/all/d/root-only': Permission denied
          cat /all/unused # cat: can't open '/all/unused': No such file or directory
          ls /all/hidden /whole # ls: /whole: No such file or directory
          command -v bash >/dev/null && exec echo yes || exec echo no; echo never # yes
          false; echo $? # 1
          echo a > /dev/null; echo b >&2; nothing 2>/dev/null; nothing >/dev/null 2>&1 # b
          echo a > /tmp/a # sh: the simulated shell does not support writing to files
          env | grep X # sh: the simulated shell does not support '|'
          sh -c "$LOOP" 2>/dev/null; echo $? # 2
          """)
  void execShowsOnlyWhatTheContainerHas(String script, String output) throws Exception {
    assertThat(exec(script)).isEqualTo(output);
  }

  @Test
  void printfCannotMultiplyItsFormatWithoutLimit() throws Exception {
    assertThat(exec("printf '%s" + "x".repeat(100_000) + "'" + " a".repeat(100_000)))
        .endsWith("does not support this use of printf");
  }

  @Test
  void onlyMountedFilesFollowChangesUntilARestart() throws Exception {
    String script = "echo $X_sky; cat /etc/sky; echo; cat /all/sky; echo; cat /all/d/word";
    objects.remember(POD, MAIN, 0);
    stored.put("colors", TestCluster.parse("data: {sky: gray}"));
    stored.remove("login");
    objects.remember(POD, MAIN, 0);
    assertThat(exec(script)).isEqualTo("blue|blue|gray|pw");
    objects.remember(POD, MAIN, 1);
    assertThat(exec("echo $X_sky")).isEqualTo("gray");
  }

  @Test
  void aContainerSeesCurrentValuesIfThereWasNoRoomToRememberThem() throws Exception {
    String large = "x".repeat(300_000);
    Pod other = POD.withName("other");
    stored.put("colors", TestCluster.parse("data: {sky: red, large: %s}".formatted(large)));
    objects.remember(other, MAIN, 0);
    stored.put("colors", TestCluster.parse("data: {sky: blue, large: %s}".formatted(large)));
    objects.remember(POD, MAIN, 0);
    stored.put("colors", TestCluster.parse("data: {sky: gray, large: %s}".formatted(large)));
    assertThat(exec("echo $X_sky")).isEqualTo("gray");

    objects.forget(new ObjectKey("default", "other"));
    objects.remember(POD, MAIN, 1);
    stored.put("colors", TestCluster.parse("data: {sky: black}"));
    assertThat(exec("echo $X_sky")).isEqualTo("gray");
  }

  @Test
  void mountsCannotMultiplyAVolumeWithoutLimit() {
    String keys = IntStream.range(0, 5000).mapToObj("k%d: ''"::formatted).collect(joining(", "));
    String mounts =
        IntStream.range(0, 100)
            .mapToObj("{name: all, mountPath: /m%d}"::formatted)
            .collect(joining(", "));
    stored.put("colors", TestCluster.parse("data: {" + keys + "}"));
    Container reader =
        Container.of(
            TestCluster.parse(
                "{name: reader, restartPolicy: Never, command: [ls], volumeMounts: ["
                    + mounts
                    + "]}"));

    assertThatExceptionOfType(PodDataLimit.Exceeded.class)
        .isThrownBy(() -> objects.files(POD, reader));
    assertThat(
            processes.outcome(
                regular(reader), Instant.EPOCH, new PodDataLimit(MemoryAccounting.NONE)))
        .isEmpty();
  }

  @Test
  void theLogOfACommandKeepsTheFilesOfItsStart() {
    Container reader =
        Container.of(
            TestCluster.parse(
                """
                name: reader
                restartPolicy: Never
                command: [cat, /whole/word]
                volumeMounts: [{name: whole, mountPath: /whole}]
                """));
    objects.remember(POD, reader, 0);
    stored.put("login", TestCluster.parse("data: {word: bmV3}"));

    assertThat(
            processes
                .outcome(regular(reader), Instant.EPOCH, new PodDataLimit(MemoryAccounting.NONE))
                .map(Outcome::output))
        .contains("pw");
  }

  private static PodContainer container(String policy, String spec) {
    return PodContainer.all(
            Pod.of(
                TestCluster.parse(
                    """
                    metadata: {name: web, namespace: default}
                    spec:
                      restartPolicy: %s
                      containers: [{name: main, envFrom: [{secretRef: {name: login}}], %s}]
                    status: {containerStatuses: [{name: main, containerID: id}]}
                    """
                        .formatted(policy, spec))))
        .getFirst();
  }

  private static String describe(Outcome outcome) {
    return "%s %d %s"
        .formatted(
            outcome.duration().map(Object::toString).orElse("forever"),
            outcome.exitCode(),
            outcome.output())
        .strip();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          true  ~ Never     ~ command: [sh, -c, exit 42] ~ PT0S 42
          true  ~ OnFailure ~ command: [bash], args: [-c, "# comment\\necho $(word) &&\\n sleep 5 && exit 3"] ~ PT5S 3 pw
          true  ~ Never     ~ command: [sleep, infinity] ~ forever 0
          true  ~ Never     ~ command: [cat] ~ PT0S 0
          true  ~ Never     ~ command: [cat], tty: true ~ forever 0
          true  ~ Always    ~ command: [echo, hi] ~ not simulated
          true  ~ Never     ~ command: [nginx] ~ not simulated
          true  ~ Never     ~ command: [sh, -c, "migrate || exit 1"] ~ not simulated
          true  ~ Never     ~ command: [sh, -c, "while true; do sleep 1; done"] ~ not simulated
          true  ~ Never     ~ command: [cat, /etc/os-release] ~ not simulated
          true  ~ Never     ~ command: [sh, /run.sh] ~ not simulated
          true  ~ Never     ~ command: [env, A=b, server] ~ not simulated
          false ~ Never     ~ command: [sh, -c, exit 42] ~ not simulated
          false ~ Never     ~ stdin: true, stdinOnce: true, args: [echo, hi] ~ PT0S 0 hi
          false ~ Never     ~ stdin: true, stdinOnce: true, args: [curl] ~ PT0S 0
          false ~ Never     ~ stdin: true, stdinOnce: true ~ forever 0
          """)
  void aCommandCountsOnlyIfTheShellKnowsAllOfIt(
      boolean runsCommands, String policy, String spec, String outcome) {
    PodContainer container = container(policy, spec);
    assertThat(
            new Processes(runsCommands, objects, exited::add)
                .outcome(container, Instant.EPOCH, new PodDataLimit(MemoryAccounting.NONE))
                .map(ProcessesTest::describe)
                .orElse("not simulated"))
        .isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"'command: [sh]', [pw]", "'command: [server]', []", "'', []"})
  void attachRevealsSecretsOnlyIfTheProcessIsAShell(String command, String output)
      throws Exception {
    assertThat(attach(container("Always", "stdin: true, " + command), "echo [$word]"))
        .isEqualTo(output + "\n");
    assertThat(exited).isEmpty();
  }

  @Test
  void aContainerEndsWithItsOnlyClient() throws Exception {
    PodContainer container = container("Never", "stdin: true, stdinOnce: true");
    ObjectKey key = container.pod().key();
    assertThat(attach(container, "exit 7")).isEmpty();
    assertThat(exited).containsExactly(key);
    assertThat(processes.exitCode(key, "id")).contains(7);
  }

  @Test
  void aDebugContainerHasALogAndEndsWithItsShell() throws Exception {
    Pod pod =
        Pod.of(
            TestCluster.parse(
                """
                metadata: {name: web, namespace: default}
                spec:
                  restartPolicy: Always
                  ephemeralContainers: [{name: echo, command: [echo, hi]}, {name: shell, stdin: true}]
                status: {ephemeralContainerStatuses: [{name: shell, containerID: id}]}
                """));
    ContainerStatus status =
        ContainerStatus.of(
            TestCluster.parse("state: {running: {startedAt: '2026-01-01T00:00:00Z'}}"));

    assertThat(ContainerLog.of(PodContainer.all(pod).getFirst(), status.state(), processes))
        .map(log -> ((SimulatedLog) log).text())
        .contains(List.of("hi"));
    assertThat(attach(PodContainer.all(pod).getLast(), "exit 7")).isEmpty();
    assertThat(processes.exitCode(pod.key(), "id")).contains(7);
  }

  private String attach(PodContainer container, String line) throws IOException {
    RecordingConsole output = new RecordingConsole();
    processes.attach(
        container, new Typing(new ArrayDeque<>(List.of(line)), output), Clock.systemUTC());
    return output.output();
  }

  private record Typing(Queue<String> lines, Console output) implements Console {
    @Override
    public boolean isTerminal() {
      return false;
    }

    @Override
    public void out(byte[] content) throws IOException {
      output.out(content);
    }

    @Override
    public void err(String text) throws IOException {
      output.err(text);
    }

    @Override
    public Optional<String> readLine() {
      return Optional.ofNullable(lines.poll());
    }

    @Override
    public boolean pause(Duration time) throws IOException {
      return output.pause(time);
    }
  }

  private static PodContainer regular(Container spec) {
    return new PodContainer(POD, PodContainer.Kind.MAIN, spec, new ContainerStatus());
  }
}
