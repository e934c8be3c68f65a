/// A store in a PostgreSQL database, which several servers can share. `schema.sql` in the resources
/// explains the tables.
@NullMarked
package io.binnacle.backend.postgres;

import org.jspecify.annotations.NullMarked;
