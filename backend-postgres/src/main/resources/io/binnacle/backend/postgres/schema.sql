-- One row. Every commit locks it, so revisions become visible in their order and without gaps.
CREATE TABLE binnacle_state (
  format     int    NOT NULL DEFAULT 1,
  cluster    text   NOT NULL DEFAULT gen_random_uuid(),
  revision   bigint NOT NULL DEFAULT 1,
  compacted  bigint NOT NULL DEFAULT 0, -- no read and no new watch below this revision
  purged     bigint NOT NULL DEFAULT 0, -- the history below this revision is deleted
  keys       bigint NOT NULL DEFAULT 0,
  bytes      bigint NOT NULL DEFAULT 0,
  quota      bigint NOT NULL DEFAULT 0,
  last_lease bigint NOT NULL DEFAULT 0
);
-- Without a key or this, PostgreSQL rejects updates once a logical publication has the table.
ALTER TABLE binnacle_state REPLICA IDENTITY FULL;
INSERT INTO binnacle_state DEFAULT VALUES;

-- A row for each change. It is the entry of its key from "revision" until before "superseded",
-- which is the largest bigint while it is current. A deletion has no value and supersedes itself.
CREATE TABLE binnacle_entries (
  revision   bigint NOT NULL,
  position   int    NOT NULL, -- within the commit
  superseded bigint NOT NULL,
  created    bigint NOT NULL,
  version    bigint NOT NULL,
  lease      bigint NOT NULL,
  key        bytea  NOT NULL,
  value      bytea,
  PRIMARY KEY (revision, position)
);
-- Keys have up to 4,096 bytes, and a B-tree takes 2,704.
CREATE INDEX ON binnacle_entries (substr(key, 1, 1024), superseded);
CREATE INDEX ON binnacle_entries (lease) WHERE lease <> 0;

CREATE TABLE binnacle_leases (
  id         bigint      PRIMARY KEY,
  ttl_millis bigint      NOT NULL,
  expires    timestamptz NOT NULL
);

-- The running servers. The one that has been here for the longest time leads.
CREATE TABLE binnacle_servers (
  name    text        PRIMARY KEY,
  id      text        NOT NULL,
  arrival bigint      GENERATED ALWAYS AS IDENTITY,
  expires timestamptz NOT NULL
);
