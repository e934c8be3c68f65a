/// API priority and fairness: which requests the server handles now, which wait, and which it
/// refuses.
///
/// FlowSchemas assign each request to a priority level and to a flow, such as all requests of one
/// user. A priority level has a number of seats, and a request takes as many as its work is
/// expected to need. Without free seats, requests wait in queues, of which each flow uses a few, so
/// that a busy flow does not delay the others of its level. Levels lend each other unused seats.
@NullMarked
package io.binnacle.flowcontrol;

import org.jspecify.annotations.NullMarked;
