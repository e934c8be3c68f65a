package io.binnacle.cli.undelete;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.Discovery;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TypeAndName;
import io.binnacle.cli.command.data.BackupKeyFlag;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.memory.RequestMemory;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.encryption.OfflineEncryption;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.undelete.BackupScan;
import io.binnacle.undelete.ObjectRef;
import io.binnacle.undelete.ScanLine;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Brings deleted objects back into a running cluster.
public final class UndeleteCommand {
  private static final Parameter OBJECTS =
      Parameter.oneOrMore(
          "KIND/NAME", "The deleted objects, such as namespace/shop or crd/queues.example.com.");
  private static final Parameter FROM =
      Parameter.flag(
          "--from",
          "BACKUP",
          "Take the objects from this backup, instead of the history and the scheduled backups.");
  private static final Parameter DRY_RUN =
      Parameter.toggle("--dry-run", "Print the plan with every object, and change nothing.");
  private static final Parameter SKIP =
      Parameter.repeatable(
          "--skip",
          "KIND/NAME",
          "Leave out the objects with this kind and name, and their dependents.");
  private static final Parameter EMPTY_VOLUMES =
      Parameter.toggle(
          Volumes.EMPTY_FLAG, "Let a claim whose volume is gone ask for an empty one.");
  private static final Parameter NEW_ADDRESSES =
      Parameter.toggle(
          Addresses.NEW_FLAG,
          "Give a Service another cluster IP or node port if its own is taken.");
  private static final Parameter ALLOW_INCOMPLETE =
      Parameter.toggle(
          "--allow-incomplete", "Restore the other objects even if some cannot return.");

  public static final List<Parameter> PARAMETERS =
      List.of(
          OBJECTS,
          TypeAndName.NAMESPACE,
          FROM,
          BackupKeyFlag.PARAMETER,
          DRY_RUN,
          SKIP,
          EMPTY_VOLUMES,
          NEW_ADDRESSES,
          ALLOW_INCOMPLETE);

  private final CommandCall call;
  private final Arguments arguments;
  private final UndeleteClient client;
  private final Kinds kinds;
  private final Plan plan = new Plan();

  private UndeleteCommand(CommandCall call, ApiClient api) throws SpiException {
    this.call = call;
    this.arguments = call.arguments();
    this.client = new UndeleteClient(api);
    this.kinds = new Kinds(client, Discovery.of(api));
  }

  public static int run(CommandCall call) throws SpiException {
    List<TypeAndName> words =
        TypeAndName.parseAll(OBJECTS.name(), call.arguments().words(OBJECTS.name()));
    try (ApiClient api = call.userClient()) {
      new UndeleteCommand(call, api).undelete(words, TypeAndName.namespace(call.arguments(), api));
      return ExitStatus.CLEAN;
    }
  }

  private void undelete(List<TypeAndName> words, String namespace) throws SpiException {
    Set<ObjectRef> named = new LinkedHashSet<>();
    for (TypeAndName word : words) {
      ObjectRef target = kinds.resolve(word, namespace);
      if (Planner.isNeverRestored(target)) {
        throw CommandErrors.usage(
            target
                + " is left to the program that has created it, such as a kubelet; restart that");
      }
      named.add(target);
    }
    List<ObjectRef> targets = List.copyOf(named);
    Instant now = Clock.systemUTC().instant();
    new CopyFinder(client, kinds, plan, now, call::warn).run(targets, backupFile());
    makePlan(targets, now);

    boolean isDryRun = arguments.isTrue(DRY_RUN.name());
    plan.text(isDryRun).forEach(call::print);
    if (plan.problems() > 0 && !arguments.isTrue(ALLOW_INCOMPLETE.name())) {
      throw CommandErrors.failure(
          "%s cannot return, so nothing was changed; resolve the lines in capitals, or add %s"
              .formatted(Plan.objects((int) plan.problems()), ALLOW_INCOMPLETE.name()));
    }
    if (!isDryRun) {
      List<ObjectRef> recreated = new Undeletion(client, targets).run(plan);
      recreated.forEach(
          name -> call.warn(name + " is not restored: a controller has just created it again"));
      call.print("Restored " + Plan.objects(plan.missing().size() - recreated.size()) + ".");
    }
  }

  private void makePlan(List<ObjectRef> targets, Instant now) throws SpiException {
    Planner planner = new Planner(client, kinds, plan, targets);
    skip();
    planner.leaveOutDerived();
    planner.compareWithCluster();
    new Volumes(kinds, plan).check(targets, arguments.isTrue(EMPTY_VOLUMES.name()));
    new Addresses(kinds, plan).check(arguments.isTrue(NEW_ADDRESSES.name()));
    new Reruns(plan).prevent(now);
    planner.validate();
    planner.dropUnsupported();
    new Credentials(kinds, plan).note();
  }

  private void skip() throws SpiException {
    List<Copy> found = plan.copies();
    for (TypeAndName word : TypeAndName.parseAll(SKIP.name(), arguments.list(SKIP.name()))) {
      List<ObjectRef> matches =
          found.stream().map(Copy::name).filter(name -> kinds.matches(word, name)).toList();
      // A mistyped name must not revive what it was meant to keep out.
      if (matches.isEmpty() && !found.isEmpty()) {
        throw new ConfigurationException(
            SKIP.name(), word + " is not among the deleted objects; list them with --dry-run");
      }
      matches.forEach(name -> plan.drop(name, Plan.Remark.LEAVES_OUT, "because of " + SKIP.name()));
    }
  }

  private Optional<CopyFinder.BackupFileSearch> backupFile() throws SpiException {
    Optional<BackupKey> key = BackupKeyFlag.readKey(arguments);
    if (!arguments.isGiven(FROM.name())) {
      if (key.isPresent()) {
        throw new ConfigurationException(
            BackupKeyFlag.FLAG, "needs --from; the server has the key of its scheduled backups");
      }
      return Optional.empty();
    }
    BackupScan.Keys keys =
        new BackupScan.Keys(
            files -> OfflineEncryption.ofBackup(files, Clock.systemUTC()), client::decrypt);
    BackupScan scan = new BackupScan(arguments.path(FROM.name()), key, keys);
    return Optional.of(
        targets -> {
          List<ObjectValue> objects = new ArrayList<>();
          ScanLine.End end = scan.run(targets, RequestMemory.UNLIMITED, objects::add);
          return new UndeleteClient.Found(objects, end);
        });
  }
}
