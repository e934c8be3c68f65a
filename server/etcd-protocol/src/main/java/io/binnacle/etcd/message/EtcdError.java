package io.binnacle.etcd.message;

import io.binnacle.spi.storage.StorageException;
import io.grpc.Status;

/// etcd's errors. Its clients recognize them by code and text, so both are exactly etcd's.
public enum EtcdError {
  EMPTY_KEY(Status.INVALID_ARGUMENT, "key is not provided"),
  KEY_NOT_FOUND(Status.INVALID_ARGUMENT, "key not found"),
  VALUE_PROVIDED(Status.INVALID_ARGUMENT, "value is provided"),
  LEASE_PROVIDED(Status.INVALID_ARGUMENT, "lease is provided"),
  TOO_MANY_OPERATIONS(Status.INVALID_ARGUMENT, "too many operations in txn request"),
  DUPLICATE_KEY(Status.INVALID_ARGUMENT, "duplicate key given in txn request"),
  INVALID_SORT_OPTION(Status.INVALID_ARGUMENT, "invalid sort option"),
  COMPACTED(Status.OUT_OF_RANGE, "mvcc: required revision has been compacted"),
  FUTURE_REVISION(Status.OUT_OF_RANGE, "mvcc: required revision is a future revision"),
  NO_SPACE(Status.RESOURCE_EXHAUSTED, "mvcc: database space exceeded"),
  REQUEST_TOO_LARGE(Status.INVALID_ARGUMENT, "request is too large"),
  TOO_MANY_REQUESTS(Status.RESOURCE_EXHAUSTED, "too many requests"),

  LEASE_NOT_FOUND(Status.NOT_FOUND, "requested lease not found"),
  LEASE_EXISTS(Status.FAILED_PRECONDITION, "lease already exists"),
  LEASE_TTL_TOO_LARGE(Status.OUT_OF_RANGE, "too large lease TTL"),

  MEMBER_NOT_FOUND(Status.NOT_FOUND, "member not found"),
  MEMBER_NOT_LEARNER(Status.FAILED_PRECONDITION, "can only promote a learner member"),
  LEARNER_NOT_READY(
      Status.FAILED_PRECONDITION, "can only promote a learner member which is in sync with leader"),
  NOT_ENOUGH_MEMBERS(
      Status.FAILED_PRECONDITION, "re-configuration failed due to not enough started members"),
  NOT_LEADER(Status.FAILED_PRECONDITION, "not leader"),
  BAD_LEADER_TRANSFEREE(Status.FAILED_PRECONDITION, "bad leader transferee"),

  ROOT_USER_MISSING(Status.FAILED_PRECONDITION, "root user does not exist"),
  ROOT_ROLE_MISSING(Status.FAILED_PRECONDITION, "root user does not have root role"),
  USER_EXISTS(Status.FAILED_PRECONDITION, "user name already exists"),
  USER_EMPTY(Status.INVALID_ARGUMENT, "user name is empty"),
  USER_NOT_FOUND(Status.FAILED_PRECONDITION, "user name not found"),
  ROLE_EXISTS(Status.FAILED_PRECONDITION, "role name already exists"),
  ROLE_NOT_FOUND(Status.FAILED_PRECONDITION, "role name not found"),
  ROLE_EMPTY(Status.INVALID_ARGUMENT, "role name is empty"),
  ROLE_NOT_GRANTED(Status.FAILED_PRECONDITION, "role is not granted to the user"),
  AUTH_FAILED(Status.INVALID_ARGUMENT, "authentication failed, invalid user ID or password"),
  PERMISSION_NOT_GIVEN(Status.INVALID_ARGUMENT, "permission not given"),
  PERMISSION_DENIED(Status.PERMISSION_DENIED, "permission denied"),
  PERMISSION_NOT_GRANTED(Status.FAILED_PRECONDITION, "permission is not granted to the role"),
  AUTH_NOT_ENABLED(Status.FAILED_PRECONDITION, "authentication is not enabled"),
  INVALID_AUTH_TOKEN(Status.UNAUTHENTICATED, "invalid auth token"),
  INVALID_AUTH_MANAGEMENT(Status.INVALID_ARGUMENT, "invalid auth management"),

  NO_LEADER(Status.UNAVAILABLE, "no leader"),
  STOPPED(Status.UNAVAILABLE, "server stopped"),
  /// For a write this says that its outcome is unknown.
  TIMEOUT(Status.UNAVAILABLE, "request timed out"),
  CANCELED(Status.CANCELLED, "request canceled"),
  CORRUPT(Status.DATA_LOSS, "corrupt cluster"),
  NOT_CAPABLE(Status.FAILED_PRECONDITION, "not capable");

  private final Status.Code code;
  private final String text;

  EtcdError(Status status, String text) {
    this.code = status.getCode();
    this.text = "etcdserver: " + text;
  }

  /// Returns the error with which etcd reports such a failure of its store.
  public static EtcdError of(StorageException failure) {
    return switch (failure.reason()) {
      case COMPACTED -> COMPACTED;
      case FUTURE_REVISION -> FUTURE_REVISION;
      case NO_LEADER -> NO_LEADER;
      case TIMEOUT, INDETERMINATE, SLOW_CONSUMER, ENGINE_FAILED -> TIMEOUT;
      case NO_SPACE -> NO_SPACE;
      case TOO_LARGE -> REQUEST_TOO_LARGE;
      case LEASE_NOT_FOUND -> LEASE_NOT_FOUND;
      case MEMBER -> MEMBER_NOT_FOUND;
      case CORRUPT -> CORRUPT;
      case CLOSED -> STOPPED;
      case UNSUPPORTED -> NOT_CAPABLE;
    };
  }

  public String text() {
    return text;
  }

  public Status status() {
    return code.toStatus().withDescription(text);
  }

  public EtcdException exception() {
    return new EtcdException(status());
  }

  /// Whether this is the error of the exception.
  public boolean matches(EtcdException exception) {
    return text.equals(exception.getMessage());
  }
}
