package io.cairn.engine.service;

/** Users or groups, with the words and tools for each. */
enum IdKind {
  USER("user", "UID", "usermod --uid", "-uid", "chown"),
  GROUP("group", "GID", "groupmod --gid", "-gid", "chgrp");

  final String noun;
  final String id;
  final String modify;
  final String findTest;
  final String changeOwner;

  IdKind(String noun, String id, String modify, String findTest, String changeOwner) {
    this.noun = noun;
    this.id = id;
    this.modify = modify;
    this.findTest = findTest;
    this.changeOwner = changeOwner;
  }
}
