package io.binnacle.etcd.keyspace;

import java.util.Collection;

/// What a client may read of the API server's objects. The organization (`O`) in its certificate
/// says it.
public enum ObjectAccess {
  NONE,

  /// The values as they are stored: encrypted ones stay encrypted.
  STORED,

  /// The values as JSON, Secrets too.
  DECODED;

  public static final String STORED_ORGANIZATION = "binnacle:stored-objects";
  public static final String DECODED_ORGANIZATION = "binnacle:decoded-objects";

  public static ObjectAccess ofOrganizations(Collection<String> organizations) {
    if (organizations.contains(DECODED_ORGANIZATION)) {
      return DECODED;
    }
    return organizations.contains(STORED_ORGANIZATION) ? STORED : NONE;
  }
}
