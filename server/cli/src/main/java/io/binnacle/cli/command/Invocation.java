package io.binnacle.cli.command;

/// A parsed command line: the command, the flags of settings, and the command's own arguments.
record Invocation(Command command, SettingFlags settings, Arguments arguments) {}
