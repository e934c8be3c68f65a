package io.binnacle.etcd.service;

import io.binnacle.etcd.keyspace.StoreKeys;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.ResponseHeaders;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The members of the store as etcd's clients see them. A store without members is a cluster of
/// one. Thread-safe.
public final class ClusterMembers {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMembers.class);
  private static final Duration PUBLISH_INTERVAL = Duration.ofMillis(500);

  private final StorageBackend storage;
  private final String self;

  /// Known once the server listens.
  private volatile String clientUrl = "";

  private volatile String insecureUrl = "";

  /// @param serverName the name of this server, if the store has no name for it
  public ClusterMembers(StorageBackend storage, String serverName) {
    this.storage = storage;
    this.self = storage.leadership().map(Leadership::self).orElse(serverName);
  }

  public ResponseHeaders headers() {
    String cluster = storage.leadership().map(Leadership::cluster).orElse(self);
    return new ResponseHeaders(
        ResponseHeaders.idOf("cluster/" + cluster), ResponseHeaders.idOf(self));
  }

  public void setClientUrl(String url) {
    clientUrl = url;
  }

  public void setInsecureUrl(String url) {
    insecureUrl = url;
  }

  /// Tells the other members this one's URL as soon as there are any. A member that is alone writes
  /// nothing, so that a new store begins at the same revision as a new etcd.
  public void publishClientUrl() throws InterruptedException {
    while (storage.membership().isPresent()) {
      try {
        if (members().size() > 1) {
          if (!publishedUrl(self).equals(Optional.of(clientUrl))) {
            Change put = new Change.Put(StoreKeys.member(self), Bytes.utf8(clientUrl), 0);
            storage.store().commit(new Commit(List.of(), List.of(put), Deadline.usual()));
          }
          return;
        }
      } catch (StorageException e) {
        LOG.atDebug().setCause(e).log("cannot publish the URL for etcd clients; retrying");
      }
      Thread.sleep(PUBLISH_INTERVAL);
    }
  }

  private Optional<String> publishedUrl(String member) throws StorageException {
    return storage
        .store()
        .read(StoreKeys.member(member), ReadOptions.local())
        .entry()
        .map(entry -> entry.value().utf8());
  }

  private List<Member> members() throws StorageException {
    Optional<Membership> membership = storage.membership();
    return membership.isPresent()
        ? membership.get().members()
        : List.of(new Member(self, "", Member.Role.LEADER, 0, 0));
  }

  /// Returns the members in ascending order of their ids.
  List<io.etcd.jetcd.api.Member> list() throws StorageException {
    List<io.etcd.jetcd.api.Member> messages = new ArrayList<>();
    for (Member member : members()) {
      var message =
          io.etcd.jetcd.api.Member.newBuilder()
              .setID(ResponseHeaders.idOf(member.id()))
              .setName(member.id())
              .setIsLearner(member.role() == Member.Role.LEARNER);
      if (!member.address().isEmpty()) {
        message.addPeerURLs("https://" + member.address());
      }
      (member.id().equals(self) ? Optional.of(clientUrl) : publishedUrl(member.id()))
          .ifPresent(message::addClientURLs);
      messages.add(message.build());
    }
    messages.sort(Comparator.comparingLong(io.etcd.jetcd.api.Member::getID));
    return messages;
  }

  /// Returns the members with the only client URL that works without a certificate, because clients
  /// such as Patroni switch to the URLs in this list.
  List<io.etcd.jetcd.api.Member> listForInsecurePort() throws StorageException {
    List<io.etcd.jetcd.api.Member> messages = new ArrayList<>();
    for (var member : list()) {
      var message = member.toBuilder().clearClientURLs();
      if (member.getName().equals(self)) {
        message.addClientURLs(insecureUrl);
      }
      messages.add(message.build());
    }
    return messages;
  }

  /// Returns the id of the leader; 0 if this member knows none.
  long leaderId() {
    return storage
        .leadership()
        .map(Leadership::leader)
        .orElse(Optional.of(self))
        .map(ResponseHeaders::idOf)
        .orElse(0L);
  }

  boolean isLearner() throws StorageException {
    return members().stream()
        .anyMatch(member -> member.id().equals(self) && member.role() == Member.Role.LEARNER);
  }

  void remove(long id) throws EtcdException, StorageException {
    Member member = find(id).orElseThrow(EtcdError.MEMBER_NOT_FOUND::exception);
    change(membership -> membership.remove(member.id()), EtcdError.NOT_ENOUGH_MEMBERS);
    Change deletion = new Change.Delete(StoreKeys.member(member.id()));
    if (!member.id().equals(self)) {
      storage.store().commit(new Commit(List.of(), List.of(deletion), Deadline.usual()));
    }
  }

  void promote(long id) throws EtcdException, StorageException {
    Member member = find(id).orElseThrow(EtcdError.MEMBER_NOT_FOUND::exception);
    if (member.role() != Member.Role.LEARNER) {
      throw EtcdError.MEMBER_NOT_LEARNER.exception();
    }
    change(membership -> membership.promote(member.id()), EtcdError.LEARNER_NOT_READY);
  }

  void moveLeader(long id) throws EtcdException, StorageException {
    if (leaderId() != ResponseHeaders.idOf(self)) {
      throw EtcdError.NOT_LEADER.exception();
    }
    Member target =
        find(id)
            .filter(member -> member.role() != Member.Role.LEARNER)
            .orElseThrow(EtcdError.BAD_LEADER_TRANSFEREE::exception);
    if (!target.id().equals(self)) {
      change(membership -> membership.moveLeadership(target.id()), EtcdError.BAD_LEADER_TRANSFEREE);
    }
  }

  private Optional<Member> find(long id) throws StorageException {
    return members().stream().filter(member -> ResponseHeaders.idOf(member.id()) == id).findAny();
  }

  @FunctionalInterface
  private interface MembershipChange {
    void apply(Membership membership) throws StorageException;
  }

  /// @param refusal the error if the members' state does not allow the change
  private void change(MembershipChange change, EtcdError refusal)
      throws EtcdException, StorageException {
    try {
      change.apply(storage.membership().orElseThrow(refusal::exception));
    } catch (StorageException e) {
      if (e.reason() == StorageException.Code.MEMBER) {
        throw refusal.exception();
      }
      throw e;
    }
  }
}
