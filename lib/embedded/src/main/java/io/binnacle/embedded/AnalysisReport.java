package io.binnacle.embedded;

/// The result of an [analysis][EmbeddedControlPlane#startAnalysis].
///
/// @param problems the number of findings that are not just information
/// @param text the findings, for people; empty if there are none
public record AnalysisReport(int problems, String text) {}
