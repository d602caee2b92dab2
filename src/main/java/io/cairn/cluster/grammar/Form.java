package io.cairn.cluster.grammar;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A mapping with fixed keys.
 *
 * @param later keys reserved for a later version, refused as not yet supported
 * @param instead required keys, each with the keys that may replace it
 * @param elsewhere keys that only other types have, each with a hint
 * @param refused the engine's settings that the file may not set, each with the cause
 */
public record Form(
    List<Key> keys,
    List<String> later,
    Map<String, String> elsewhere,
    Map<String, List<String>> instead,
    Map<String, String> refused) {
  public Form {
    keys = List.copyOf(keys);
    later = List.copyOf(later);
    elsewhere = Map.copyOf(elsewhere);
    instead = Map.copyOf(instead);
    refused = Map.copyOf(refused);
  }

  static Form of(Key... keys) {
    return new Form(List.of(keys), List.of(), Map.of(), Map.of(), Map.of());
  }

  Form later(String... names) {
    return new Form(keys, List.of(names), elsewhere, instead, refused);
  }

  Form elsewhere(String name, String other) {
    return new Form(keys, later, Map.of(name, other), instead, refused);
  }

  Form instead(String name, String... others) {
    return new Form(keys, later, elsewhere, Map.of(name, List.of(others)), refused);
  }

  Form refusing(Map<String, String> causes) {
    return new Form(keys, later, elsewhere, instead, causes);
  }

  Optional<Key> key(String name) {
    return keys.stream().filter(key -> key.name().equals(name)).findFirst();
  }

  public List<String> required() {
    return keys.stream()
        .filter(key -> key.presence() == Key.Presence.REQUIRED)
        .map(Key::name)
        .toList();
  }

  List<String> names() {
    return keys.stream().map(Key::name).toList();
  }
}
