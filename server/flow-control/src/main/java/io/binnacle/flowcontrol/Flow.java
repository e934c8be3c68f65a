package io.binnacle.flowcontrol;

/// The flow that a request belongs to.
///
/// @param name what distinguishes the flow from others of the schema; empty at a level without
///   queues
/// @param hash chooses the flow's queues
/// @param meter the metrics of the schema's requests at their priority level
record Flow(FlowSchema schema, String name, long hash, FlowMeter meter) {}
