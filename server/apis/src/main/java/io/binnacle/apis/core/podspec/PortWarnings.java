package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Warns of duplicate ports in one pod. Pure.
final class PortWarnings {
  private PortWarnings() {}

  static void check(List<ValidatedField> containers, WarningList warnings) {
    checkNumbers(containers, warnings);
    checkNames(containers, warnings);
  }

  private static void checkNumbers(List<ValidatedField> containers, WarningList warnings) {
    Map<String, CheckedPorts> checked = new HashMap<>();
    int index = 0;
    for (ValidatedField container : containers) {
      for (ValidatedField field : container.field("ports").items()) {
        Port port = new Port(index++, field, hostPort(field), hostIp(field));
        if (!port.hostIp().isEmpty() && port.hostPort() == 0) {
          warnings.add(field.path() + ": hostIP set without hostPort: " + goText(field));
        }
        String key =
            field.field("containerPort").integer().orElse(0) + "/" + field.field("protocol").text();
        CheckedPorts others = checked.computeIfAbsent(key, _ -> new CheckedPorts());
        for (Port other : others.conflicting(port)) {
          warnings.add(conflictWarning(port, other));
        }
        others.add(port);
        if (!warnings.hasRoom()) {
          return;
        }
      }
    }
  }

  private record Port(int index, ValidatedField field, long hostPort, String hostIp) {}

  /// The ports checked so far that have the same container port and protocol.
  private static final class CheckedPorts {
    private final List<Port> ports = new ArrayList<>();
    private final Map<Long, List<Port>> byHostPort = new HashMap<>();
    private final Map<String, List<Port>> byAddress = new HashMap<>();

    void add(Port port) {
      ports.add(port);
      byHostPort.computeIfAbsent(port.hostPort(), _ -> new ArrayList<>()).add(port);
      byAddress
          .computeIfAbsent(port.hostIp() + ":" + port.hostPort(), _ -> new ArrayList<>())
          .add(port);
    }

    /// Returns the ports that conflict with the given one, in order.
    List<Port> conflicting(Port port) {
      if (port.hostPort() == 0) {
        return ports;
      }
      List<Port> withoutHostPort = byHostPort.getOrDefault(0L, List.of());
      Stream<Port> withSameHostPort =
          port.hostIp().isEmpty()
              ? byHostPort.getOrDefault(port.hostPort(), List.of()).stream()
              : Stream.of("", port.hostIp())
                  .flatMap(
                      ip -> byAddress.getOrDefault(ip + ":" + port.hostPort(), List.of()).stream());
      return Stream.concat(withoutHostPort.stream(), withSameHostPort)
          .sorted(Comparator.comparingInt(Port::index))
          .toList();
    }
  }

  private static String conflictWarning(Port port, Port other) {
    boolean samePort = port.hostPort() == other.hostPort();
    String problem;
    if (samePort && port.hostIp().equals(other.hostIp())) {
      problem = "duplicate";
    } else if (port.hostPort() == 0 || other.hostPort() == 0) {
      problem = "overlapping";
    } else {
      problem = "dangerously ambiguous";
    }
    return port.field().path() + ": " + problem + " port definition with " + other.field().path();
  }

  private static String hostIp(ValidatedField port) {
    return port.field("hostIP").text();
  }

  private static long hostPort(ValidatedField port) {
    return port.field("hostPort").integer().orElse(0);
  }

  /// Formats a port as Go prints the struct.
  private static String goText(ValidatedField port) {
    return "{Name:"
        + port.field("name").text()
        + " HostPort:"
        + hostPort(port)
        + " ContainerPort:"
        + port.field("containerPort").integer().orElse(0)
        + " Protocol:"
        + port.field("protocol").text()
        + " HostIP:"
        + hostIp(port)
        + "}";
  }

  private static void checkNames(List<ValidatedField> containers, WarningList warnings) {
    Map<String, String> checked = new HashMap<>();
    for (ValidatedField container : containers) {
      for (ValidatedField port : container.field("ports").items()) {
        String name = port.field("name").text();
        String other = name.isEmpty() ? null : checked.putIfAbsent(name, port.path());
        if (other != null) {
          warnings.add(
              port.path()
                  + ": duplicate port name \""
                  + name
                  + "\" with "
                  + other
                  + ", services and probes that select ports by name will use "
                  + other);
        }
      }
    }
  }
}
