/// The benchmark `commands`: the time of whole commands, compared with etcd's tools.
@NullMarked
package io.binnacle.benchmarks.commands;

import org.jspecify.annotations.NullMarked;
