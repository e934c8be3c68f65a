package io.binnacle.admission.quota;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.ResourceQuota;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// Opens and saves the accounts of a namespace's ResourceQuotas. Thread-safe.
final class QuotaLedger {
  private static final int REMEMBERED_WRITES = 1_000;

  private final TypedClient client;

  /// The cache may lag behind these, and a write that starts from it would conflict.
  private final Map<ObjectKey, ResourceQuota> written =
      Collections.synchronizedMap(new LruMap<>(REMEMBERED_WRITES));

  QuotaLedger(TypedClient client) {
    this.client = client;
  }

  boolean hasQuotas(String namespace) throws SpiException {
    return !client.list(ResourceQuota.TYPE, namespace).isEmpty();
  }

  List<QuotaAccount> open(String namespace) throws SpiException {
    return client.list(ResourceQuota.TYPE, namespace).stream()
        .map(this::latest)
        .map(QuotaAccount::new)
        .toList();
  }

  private ResourceQuota latest(ResourceQuota cached) {
    ResourceQuota own =
        written.computeIfPresent(
            cached.key(), (_, last) -> revision(last) > revision(cached) ? last : null);
    return own == null ? cached : own;
  }

  private static long revision(ResourceQuota quota) {
    String text = quota.metadata().resourceVersion();
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  /// Opens accounts anew, without what was charged to them. A deleted quota limits nothing.
  List<QuotaAccount> reopen(Collection<ObjectKey> quotas) throws SpiException {
    List<QuotaAccount> accounts = new ArrayList<>();
    for (ObjectKey key : quotas) {
      client.get(ResourceQuota.TYPE, key).map(QuotaAccount::new).ifPresent(accounts::add);
    }
    return accounts;
  }

  /// Writes what was charged, and returns the error for each quota that could not be written, as
  /// when another server changed it meanwhile.
  SequencedMap<ObjectKey, Status> save(List<QuotaAccount> accounts) {
    SequencedMap<ObjectKey, Status> errors = new LinkedHashMap<>();
    for (ResourceQuota quota :
        accounts.stream().flatMap(each -> each.changedQuota().stream()).toList()) {
      try {
        written.put(quota.key(), client.updateStatus(quota));
      } catch (ControllerClient.ApiFailure e) {
        errors.put(quota.key(), e.status());
      }
    }
    return errors;
  }
}
