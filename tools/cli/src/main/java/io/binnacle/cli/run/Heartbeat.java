package io.binnacle.cli.run;

import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.run.network.ProgramNetwork;
import io.binnacle.controllers.hollownode.reference.ContainerInputs;
import io.binnacle.controllers.hollownode.reference.PodDataLimit;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.server.localprocess.ProcessReport.Reply;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.threads.PeriodicTasks;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// While the program runs, reports its readiness and output, and updates its files.
final class Heartbeat implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /// How often news is sent.
  private static final Duration TICK = Duration.ofMillis(100);

  private final ProcessReporter reporter;
  private final ProgramOutput output;
  private final PodFiles files;
  private final Container started;
  private final Optional<Path> readyFile;
  private final NoticePrinter notices;
  private final ReadinessProber prober;
  private final PeriodicTasks tasks = new PeriodicTasks();
  private Deadline next = Deadline.after(Duration.ZERO);
  private volatile boolean wasReady;

  /// @param started the container from which the program has its variables
  Heartbeat(
      ProcessReporter reporter,
      ProgramOutput output,
      PodFiles files,
      Container started,
      Optional<Path> readyFile,
      ProgramNetwork network,
      NoticePrinter notices) {
    this.reporter = reporter;
    this.output = output;
    this.files = files;
    this.started = started;
    this.readyFile = readyFile;
    this.notices = notices;
    this.prober = new ReadinessProber(started, reporter.process().spec(), network);
  }

  void start() {
    if (prober.skipsProbe()) {
      notices.print("exec probes do not run, and count as successful");
    }
    // A probe that hangs at a breakpoint must not let the lease run out.
    tasks.start(Thread.ofPlatform().daemon().name("probe"), prober::period, prober::probe);
    tasks.start(Thread.ofPlatform().daemon().name("heartbeat"), TICK, this::tick);
  }

  boolean wasReady() {
    return wasReady;
  }

  private synchronized void tick() {
    boolean isReady = prober.isReady();
    boolean hasNews =
        output.hasLines() || isReady != reporter.process().ready() || (isReady && !wasReady);
    if (tasks.isClosed() || !(hasNews || next.passed())) {
      return;
    }
    next = Deadline.after(INTERVAL);
    reporter.setReady(isReady);
    try {
      Reply reply =
          reporter
              .send()
              .orElseThrow(
                  () ->
                      new ClientException("another \"binnacle run\" has replaced this container"));
      Optional<ContainerInputs> inputs = reporter.containerIn(reply);
      if (inputs.isPresent()) {
        files.update(inputs.get(), reply);
        announce(inputs.get());
      }
    } catch (SpiException | PodDataLimit.Exceeded e) {
      notices.print(
          "the program keeps running, but is out of sync with its pod: " + e.getMessage());
    } catch (IOException e) {
      notices.print("cannot write a file for the program: " + e);
    }
  }

  private void announce(ContainerInputs inputs) throws IOException {
    Pod pod = inputs.pod();
    if (!wasReady
        && reporter.process().ready()
        && reporter.process().runsIn(pod)
        && Pods.isReady(pod)) {
      wasReady = true;
      notices.print("ready", "pod " + pod.name() + " is ready");
      if (readyFile.isPresent()) {
        Files.writeString(readyFile.get(), "");
      }
    }
    if (!fixedAtStart(inputs.container()).equals(fixedAtStart(started))) {
      notices.print(
          "the container's variables, args, ports or mounts have changed; restart this command to"
              + " apply them");
    }
  }

  private static List<List<?>> fixedAtStart(Container container) {
    return List.of(
        container.env(),
        container.envFrom(),
        container.args(),
        container.ports(),
        container.volumeMounts().stream().map(VolumeMount::mountPath).toList());
  }

  /// No file is written after this has returned.
  @Override
  public synchronized void close() {
    tasks.close();
  }
}
