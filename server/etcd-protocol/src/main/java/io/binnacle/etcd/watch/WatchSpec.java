package io.binnacle.etcd.watch;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.keyspace.ObjectAccess;
import io.binnacle.etcd.message.Messages;
import io.binnacle.etcd.message.NewerFields;
import io.binnacle.spi.storage.KeyRange;
import io.etcd.jetcd.api.WatchCreateRequest;
import java.util.List;

/// What a client has asked of one watch.
///
/// @param fragment whether a large response may be sent in parts
record WatchSpec(
    long id,
    KeyRange range,
    boolean puts,
    boolean deletions,
    boolean previous,
    boolean progress,
    boolean fragment,
    ObjectAccess objects) {

  static WatchSpec of(long id, WatchCreateRequest request, ObjectAccess objects) {
    List<WatchCreateRequest.FilterType> filters = request.getFiltersList();
    return new WatchSpec(
        id,
        rangeOf(request),
        !filters.contains(WatchCreateRequest.FilterType.NOPUT),
        !filters.contains(WatchCreateRequest.FilterType.NODELETE),
        request.getPrevKv(),
        request.getProgressNotify(),
        NewerFields.fragment(request),
        objects);
  }

  static KeyRange rangeOf(WatchCreateRequest request) {
    ByteString smallestKey = ByteString.copyFrom(new byte[1]);
    return Messages.range(
        request.getKey().isEmpty() ? smallestKey : request.getKey(), request.getRangeEnd());
  }

  List<WatchEvent> select(List<WatchEvent> events) {
    for (WatchEvent event : events) {
      if (!selects(event)) {
        return events.stream().filter(this::selects).toList();
      }
    }
    return events;
  }

  private boolean selects(WatchEvent event) {
    return (event.isDeletion() ? deletions : puts)
        && (objects != ObjectAccess.NONE || !event.isOfObject());
  }
}
