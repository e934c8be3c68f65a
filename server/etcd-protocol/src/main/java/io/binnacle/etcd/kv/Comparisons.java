package io.binnacle.etcd.kv;

import io.binnacle.etcd.message.Messages;
import io.binnacle.etcd.message.NewerFields;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.Compare;
import java.util.List;

/// Evaluates the compares of transactions.
final class Comparisons {
  private static final Entry ABSENT = new Entry(Bytes.empty(), Bytes.empty(), 0, 0, 0, 0);

  private Comparisons() {}

  /// Whether the compare holds for all keys of its range.
  ///
  /// @param entries the entries of the range; without any, a key with all numbers 0 is compared
  static boolean holds(Compare compare, List<Entry> entries) {
    if (entries.isEmpty()) {
      return compare.getTarget() != Compare.CompareTarget.VALUE && holdsFor(compare, ABSENT);
    }
    return entries.stream().allMatch(entry -> holdsFor(compare, entry));
  }

  private static boolean holdsFor(Compare compare, Entry entry) {
    int order =
        switch (compare.getTarget()) {
          case VERSION -> Long.compare(entry.version(), compare.getVersion());
          case CREATE -> Long.compare(entry.createRevision(), compare.getCreateRevision());
          case MOD -> Long.compare(entry.modRevision(), compare.getModRevision());
          case VALUE -> entry.value().compareTo(Messages.bytes(compare.getValue()));
          case UNRECOGNIZED ->
              compare.getTargetValue() == NewerFields.COMPARE_LEASE
                  ? Long.compare(entry.leaseId(), NewerFields.lease(compare))
                  : 0;
        };
    return switch (compare.getResult()) {
      case EQUAL -> order == 0;
      case NOT_EQUAL -> order != 0;
      case GREATER -> order > 0;
      case LESS -> order < 0;
      case UNRECOGNIZED -> true;
    };
  }
}
