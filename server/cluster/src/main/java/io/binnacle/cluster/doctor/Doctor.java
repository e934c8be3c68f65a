package io.binnacle.cluster.doctor;

import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.httpserver.JsonResponse;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Handles `/binnacle/doctor`. `GET` returns the findings from the servers' last reports and writes
/// nothing, so that a dashboard can poll it. `POST` runs a [Survey] first. Thread-safe.
public final class Doctor {
  public static final String PATH = "/binnacle/doctor";

  private final StorageBackend storage;
  private final String self;
  private final LocalServer local;
  private final Survey survey;

  /// @param self the name of this server
  public Doctor(StorageBackend storage, String self, LocalServer local, Survey survey) {
    this.storage = storage;
    this.self = self;
    this.local = local;
    this.survey = survey;
  }

  /// A diagnosis with what the monitor needs besides.
  ///
  /// @param isComplete false if problems may be missing because the store has failed
  record Examination(Roster roster, Diagnosis diagnosis, ClockOffsets clocks, boolean isComplete) {}

  public PathHandler routes() {
    return new Router(
        Route.get(PATH, _ -> JsonResponse.of(diagnose())),
        Route.post(PATH, _ -> JsonResponse.of(surveyAndDiagnose())));
  }

  /// Returns the findings from the servers' last reports.
  public Diagnosis diagnose() {
    return examine().diagnosis();
  }

  Diagnosis surveyAndDiagnose() {
    List<Finding> findings = new ArrayList<>();
    local.refresh();
    if (storage.health().writable()) {
      try {
        survey.run();
      } catch (StorageException e) {
        findings.add(
            Check.STORE
                .critical(
                    "cannot write to the store to request the other servers' reports: "
                        + e.getMessage(),
                    "remove that cause, and check again")
                .about("survey")
                .onServer(self));
      }
    }
    return diagnose().with(findings);
  }

  Examination examine() {
    List<Finding> findings = new ArrayList<>(local.objectFindings());
    local.findings().forEach(finding -> findings.add(finding.onServer(self)));
    StorageHealth health = storage.health();
    Roster roster = Roster.alone(self);
    ClockOffsets clocks = ClockOffsets.NONE;
    boolean isComplete = health.readable();
    Map<String, SharedSettings> settings = new TreeMap<>(Map.of(self, local.settings()));
    try {
      roster = Roster.of(storage, self).explainedBy(local.memberProblems());
      if (roster.hasOthers()) {
        ReportStore store = new ReportStore(storage.store());
        SurveyResult last = store.result();
        clocks = last.clocks().only(roster.all());
        findings.addAll(clocks.findings());
        addReports(roster, store.reports(), last, findings, settings);
      }
    } catch (StorageException e) {
      isComplete = false;
      findings.add(unreadableReports(e));
    }
    Optional<ReportedVersions> kubernetes = kubernetes(settings);
    kubernetes.ifPresent(served -> findings.addAll(served.findings()));
    findings.addAll(
        SettingDifferences.of(
            kubernetes.map(served -> served.comparable(settings)).orElse(settings)));
    // A fenced store fails only because of the other cluster, which has its own finding.
    boolean isSplit =
        findings.stream().anyMatch(each -> each.check().equals(Check.SPLIT_BRAIN.id()));
    findings.addAll(
        StoreChecks.of(
            isSplit && health.leader() ? StorageHealth.serving() : health,
            storage.problems(),
            roster,
            storage.membership().isPresent()));
    return new Examination(
        roster, new Diagnosis(List.copyOf(roster.all()), findings, kubernetes), clocks, isComplete);
  }

  /// Adds the findings and the settings of the other servers.
  private void addReports(
      Roster roster,
      Map<String, ServerReport> reports,
      SurveyResult last,
      List<Finding> findings,
      Map<String, SharedSettings> settings) {
    for (String server : roster.all()) {
      ServerReport report = reports.get(server);
      if (server.equals(self)) {
        continue;
      }
      if (report != null && report.request() >= last.request()) {
        settings.put(server, report.settings());
        report.findings().forEach(finding -> findings.add(finding.onServer(server)));
      } else if (last.silent().contains(server) && roster.running().contains(server)) {
        findings.add(unknown(server));
      }
    }
  }

  /// Reads the recorded version from its mark, which needs no quorum. Returns empty if the store
  /// cannot be read, which [StoreChecks] reports.
  private Optional<ReportedVersions> kubernetes(Map<String, SharedSettings> settings) {
    List<ReportedVersions.Server> servers = ReportedVersions.serversOf(settings);
    if (servers.isEmpty()) {
      return Optional.empty();
    }
    try {
      String recorded = VersionRecord.ofFeatures(new ClusterFeatures(storage).inUse()).toString();
      return Optional.of(new ReportedVersions(recorded, servers));
    } catch (StorageException e) {
      return Optional.empty();
    }
  }

  private static Finding unknown(String server) {
    return Check.UNKNOWN_SERVER
        .warning(
            "server "
                + server
                + " does not report, so its clock, settings and resources are unknown: it is"
                + " starting, is overloaded, or cannot write to the store",
            "run \"binnacle doctor\" on that server")
        .onServer(server);
  }

  private static Finding unreadableReports(StorageException cause) {
    return Check.UNKNOWN_SERVER.warning(
        "cannot read the reports of the other servers: " + cause.getMessage(),
        "check again when the store is available, or run \"binnacle doctor\" on each server");
  }
}
