-- A store in format 1, which release 0.2.0's example plugin also wrote. Never change this file.
CREATE TABLE binnacle_state (format int NOT NULL, cluster text NOT NULL, revision bigint NOT NULL,
  compacted bigint NOT NULL, purged bigint NOT NULL, keys bigint NOT NULL, bytes bigint NOT NULL,
  quota bigint NOT NULL, last_lease bigint NOT NULL);
CREATE TABLE binnacle_entries (revision bigint NOT NULL, position int NOT NULL,
  superseded bigint NOT NULL, created bigint NOT NULL, version bigint NOT NULL, lease bigint NOT NULL,
  key bytea NOT NULL, value bytea, PRIMARY KEY (revision, position));
CREATE TABLE binnacle_leases (id bigint PRIMARY KEY, ttl_millis bigint NOT NULL,
  expires timestamptz NOT NULL);
CREATE TABLE binnacle_servers (name text PRIMARY KEY, id text NOT NULL,
  arrival bigint GENERATED ALWAYS AS IDENTITY, expires timestamptz NOT NULL);

INSERT INTO binnacle_state VALUES (1, 'sample-store', 5, 0, 0, 1, 5, 0, 7);
INSERT INTO binnacle_entries VALUES
  (2, 0, 3, 2, 1, 0, '/a', 'old'),
  (3, 0, 9223372036854775807, 2, 2, 7, '/a', 'new'),
  (4, 0, 5, 4, 1, 0, '/b', 'deleted'),
  (5, 0, 5, 0, 0, 0, '/b', NULL);
INSERT INTO binnacle_leases VALUES (7, 3600000, now() + interval '1 hour');
INSERT INTO binnacle_servers (name, id, expires) VALUES ('a', 'sample-server', now() + interval '1 hour');
