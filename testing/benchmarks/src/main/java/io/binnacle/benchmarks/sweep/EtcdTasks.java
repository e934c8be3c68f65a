package io.binnacle.benchmarks.sweep;

import static io.binnacle.benchmarks.sweep.EtcdConnection.field;
import static io.binnacle.benchmarks.sweep.Task.reading;
import static io.binnacle.benchmarks.sweep.Task.writing;

import io.binnacle.benchmarks.sweep.Task.Fixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.IntFunction;

/// The etcd API over gRPC. Upstream's peer is the etcd of its control plane.
final class EtcdTasks {
  private static final String VALUE = "key: value ".repeat(90);
  private static final Fixture KEYS = new Fixture("keys", EtcdTasks::put);

  static final List<Task> ALL =
      List.of(
          writing("etcd: put", 100, EtcdTasks::put),
          reading("etcd: get", 200, KEYS, t -> call(t, t.size(), "KV/Range", i -> key(t, i))),
          reading("etcd: get a prefix", 200, KEYS, t -> call(t, 8, "KV/Range", _ -> prefix(t))),
          writing(
              "etcd: create in a transaction",
              100,
              t -> call(t, t.size(), "KV/Txn", i -> create(t, i))),
          writing(
              "etcd: delete",
              100,
              EtcdTasks::put,
              t -> call(t, t.size(), "KV/DeleteRange", i -> key(t, i))),
          writing(
              "etcd: delete a prefix",
              100,
              EtcdTasks::put,
              t -> call(t, 1, "KV/DeleteRange", _ -> prefix(t))),
          writing(
              "etcd: grant leases",
              50,
              t -> call(t, t.size(), "Lease/LeaseGrant", _ -> new byte[][] {field(1, 1)})));

  private EtcdTasks() {}

  private static void put(Trial trial) throws InterruptedException {
    call(trial, trial.size(), "KV/Put", i -> keyAndValue(trial, i));
  }

  private static byte[][] key(Trial trial, int number) {
    return new byte[][] {field(1, trial.namespace() + "/" + number)};
  }

  private static byte[][] keyAndValue(Trial trial, int number) {
    return new byte[][] {key(trial, number)[0], field(2, VALUE)};
  }

  private static byte[][] prefix(Trial trial) {
    return new byte[][] {field(1, trial.namespace() + "/"), field(2, trial.namespace() + "0")};
  }

  /// Puts a key if its `mod_revision` is 0, as kube-apiserver does.
  private static byte[][] create(Trial trial, int number) {
    return new byte[][] {
      field(1, field(2, 2), field(3, trial.namespace() + "/" + number), field(6, 0)),
      field(2, field(2, keyAndValue(trial, number)))
    };
  }

  private static void call(Trial trial, int times, String method, IntFunction<byte[][]> request)
      throws InterruptedException {
    trial.repeat(
        Trial.CLIENTS,
        client -> {
          try (EtcdConnection etcd = new EtcdConnection(trial.target().etcdPort())) {
            for (int i = client; i < times; i += Trial.CLIENTS) {
              etcd.call(method, request.apply(i));
            }
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }
}
