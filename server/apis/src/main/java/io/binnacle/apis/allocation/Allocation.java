package io.binnacle.apis.allocation;

/// An IP address or a node port, which only one Service in the cluster can have at a time.
///
/// @param item the address or port, e.g. `10.96.0.10`
public record Allocation(Type type, String item) {

  /// The type of an allocation.
  public enum Type {
    IP_ADDRESS,
    NODE_PORT
  }

  public static Allocation address(String canonical) {
    return new Allocation(Type.IP_ADDRESS, canonical);
  }

  public static Allocation nodePort(long number) {
    return new Allocation(Type.NODE_PORT, Long.toString(number));
  }
}
