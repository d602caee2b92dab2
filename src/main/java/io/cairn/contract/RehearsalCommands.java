package io.cairn.contract;

/**
 * The shell with which a standby runs the copy of a workload.
 *
 * @param start one command that starts the copy without a network, checks it and stops it. It exits
 *     with 75 if it cannot tell. It prints the reason of a failure; after a pass its last line, if
 *     it prints any, has the seconds that the start took
 * @param kill ends any processes that have survived {@code start}, whose process ID is {@code $pid}
 */
public record RehearsalCommands(String start, String kill) {}
